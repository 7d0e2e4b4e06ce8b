{{- if or (include "quorate.webhooks" .) (include "quorate.agent" .) }}
# Holds the certificate authority that signs the operator's serving certificates, and the secret from which the HMAC keys of
# groups are derived. The operator generates the contents.
apiVersion: v1
kind: Secret
metadata:
  name: quorate-webhook
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-webhook
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [quorate-webhook]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-webhook
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-webhook}
{{ include "quorate.subjects" . }}
{{- end }}
