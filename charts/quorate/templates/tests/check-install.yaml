{{- if .Values.operator.enabled }}
# helm test checks that an operator is the leader, that new pods of groups get the scheduling gate, and that the API server reaches
# the drain webhook.
apiVersion: v1
kind: Pod
metadata:
  name: quorate-check-install
  namespace: {{ .Release.Namespace }}
  labels: {{- list (include "quorate.labels" .) (include "quorate.alone" .) | join "\n" | nindent 4 }}
  annotations:
    {{- include "quorate.alone" . | nindent 4 }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  restartPolicy: Never
  {{- include "quorate.pod" . | nindent 2 }}
  containers:
  - name: check
    args:
    - check-install
    - --operator-namespace={{ .Release.Namespace }}
    - --lease={{ .Values.operator.leaseName }}
    {{- with .Values.watchNamespaces }}
    - --namespaces={{ join "," . }}
    {{- end }}
    {{- include "quorate.container" . | nindent 4 }}
{{- end }}
