{{- if .Values.operator.enabled }}
# Fails the uninstall while groups remain, because without the operator nothing would remove the finalizers from their pods.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-check-uninstall
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 120
  template:
    metadata:
      labels: {{- list (include "quorate.labels" .) (include "quorate.alone" .) | join "\n" | nindent 8 }}
      annotations: {{- include "quorate.alone" . | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "quorate.pod" . | nindent 6 }}
      containers:
      - name: check
        args:
        - check-uninstall
        {{- with .Values.watchNamespaces }}
        - --namespaces={{ join "," . }}
        {{- end }}
        {{- include "quorate.container" . | nindent 8 }}
{{- end }}
