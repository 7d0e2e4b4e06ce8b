{{- if .Values.operator.enabled }}
{{- /* Helm creates the CRDs in crds/ but never upgrades or deletes them, so even an install can find outdated CRDs.
       If Helm does not query the cluster, as under Argo CD, lookup finds nothing and the Job always runs. */}}
{{- $names := list }}
{{- $due := false }}
{{- range $path, $_ := .Files.Glob "crds/*.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- $names = append $names $crd.metadata.name }}
{{- $found := lookup $crd.apiVersion $crd.kind "" $crd.metadata.name }}
{{- $due = or $due (ne (include "quorate.schemas" (dig "spec" "versions" (list) $found)) (include "quorate.schemas" $crd.spec.versions)) }}
{{- end }}
{{- $image := (include "quorate.container" . | fromYaml).image }}
{{- with lookup "apps/v1" "Deployment" .Release.Namespace "quorate" }}
{{- $due = or $due (ne (first .spec.template.spec.containers).image $image) }}
{{- end }}
{{- if $due }}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-output-log-policy" "hook-failed"
    "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $rights := merge (dict "helm.sh/hook-weight" "-1") $hook }}
# Applies this version's CRDs before anything else changes. The Job runs the new image, so if that image cannot be pulled, the
# upgrade fails here and the old version keeps running. The Job's RBAC objects are hooks too: created before it, deleted with it.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-apply-crds
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations: {{- toYaml $hook | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 900 # longer than Helm's timeout, so that the pod remains to show why it did not start
  template:
    metadata:
      labels: {{- list (include "quorate.labels" .) (include "quorate.alone" .) | join "\n" | nindent 8 }}
      annotations: {{- include "quorate.alone" . | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- $values := deepCopy .Values }}
      {{- $_ := set $values.serviceAccount "name" "quorate-apply-crds" }}
      {{- if .Release.IsInstall }}{{- /* A critical pod can require a ResourceQuota, which does not exist yet. */}}
      {{- $_ = unset $values.operator "priorityClassName" }}
      {{- end }}
      {{- $root := dict "Values" $values "Capabilities" .Capabilities "Chart" .Chart "Release" .Release }}
      {{- include "quorate.pod" $root | nindent 6 }}
      containers:
      - name: apply
        args: [apply-crds]
        {{- include "quorate.container" . | nindent 8 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-apply-crds
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations: {{- toYaml $rights | nindent 4 }}
{{- include "quorate.pullSecrets" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-apply-crds
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations: {{- toYaml $rights | nindent 4 }}
rules:
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: {{ toJson $names }}
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-apply-crds
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations: {{- toYaml $rights | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-apply-crds}
subjects:
- {kind: ServiceAccount, name: quorate-apply-crds, namespace: {{ .Release.Namespace }}}
{{- end }}
{{- end }}
