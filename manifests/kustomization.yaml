# The chart rendered with its default values, for kubectl apply -k on Kubernetes 1.36 or later. To set your image, refer to this
# directory from your own kustomization.yaml, by its path or as https://HOST/REPOSITORY//manifests?ref=TAG:
#   resources: [DIRECTORY]
#   images: [{name: quorate/operator, newName: REGISTRY/quorate, newTag: TAG}]
# Do not change the namespace, because the RBAC rules and admission policies refer to it. For another namespace, other values
# or an earlier Kubernetes version, use the chart.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- quorate.yaml
labels:
- pairs: {app.kubernetes.io/managed-by: kustomize}
  includeTemplates: true
