{{- $classes := list }}
{{- if and .Values.operator.enabled (hasPrefix "system-" (default "" .Values.operator.priorityClassName)) }}
{{- $classes = append $classes .Values.operator.priorityClassName }}
{{- end }}
{{- if include "quorate.agent" . }}
{{- $classes = append $classes "system-node-critical" | uniq }}
{{- end }}
{{- if $classes }}
# Some clusters, such as GKE, admit critical pods only in namespaces that have a quota for them. This quota sets no real limit.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: quorate-critical-pods
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  hard: {pods: 1G}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: {{ $classes | toJson }}}
{{- end }}
