{{- if include "quorate.networkPolicy" . }}
# Allows all ingress to the operator, so that API servers and agents reach it in a namespace that denies ingress by default.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  policyTypes: [Ingress]
  ingress: [{}]
{{- end }}
