{{- if include "quorate.networkPolicy" . }}
{{- $from := .Values.networkPolicy | default dict }}
{{- $ports := dict "8080" $from.metricsFrom }}
{{- if include "quorate.agent" . }}{{ $_ := set $ports "8443" $from.agentsFrom }}{{ end }}
{{- if include "quorate.webhooks" . }}{{ $_ := set $ports "10250" $from.webhookFrom }}{{ end }}
# Allows ingress only to the ports that the operator serves, also in a namespace that denies ingress by default.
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
  ingress:
  {{- range $port, $peers := $ports }}
  - ports: [{protocol: TCP, port: {{ $port }}}]
    {{- with $peers }}
    from: {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
{{- end }}
