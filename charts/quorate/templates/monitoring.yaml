{{- /* Defaults for an upgrade with --reuse-values from a release that did not have these values. */}}
{{- $monitoring := merge (dict) (.Values.monitoring | default dict) (dict "interval" "30s" "runbook" "docs/runbook.md") }}
{{- if $monitoring.enabled }}
{{- include "quorate.duration" (list "monitoring.interval" $monitoring.interval 1 "1s" 120 "120s") }}
{{- if .Values.operator.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: quorate
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
    {{- with $monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  podMetricsEndpoints:
  - port: http
    interval: {{ $monitoring.interval }}
    honorLabels: true # keeps the namespace label of a group's metrics, instead of the operator's namespace
---
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: quorate
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
    {{- with $monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- .Files.Get "monitoring/rules.yaml" | replace "docs/runbook.md" $monitoring.runbook | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  quorate.json: |-
    {{- .Files.Get "monitoring/dashboard.json" | nindent 4 }}
{{- end }}
