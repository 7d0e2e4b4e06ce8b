{{- if include "quorate.agent" . }}
# Any pod may request inline CSI volumes, and each one is a call that waits in the agent. This policy applies in all namespaces,
# regardless of watchNamespaces, because all pods of a node share its agent.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-agent-volume
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  variables:
  - name: volumes
    expression: object.spec.?volumes.orValue([]).filter(v, v.?csi.?driver.orValue('') == 'quorate.io').size()
  validations:
  - expression: variables.volumes == 0 || object.metadata.?labels[?'quorate.io/group'].orValue('') != ''
    reason: Forbidden
    message: "spec.volumes: only a pod with the label quorate.io/group may use the CSI driver quorate.io; remove the volume"
  - expression: variables.volumes <= 1
    reason: Forbidden
    message: "spec.volumes: a pod may have only one volume of the CSI driver quorate.io; remove yours, because Quorate adds it"
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-agent-volume") }}
{{- end }}
