{{- if and .Values.operator.enabled (gt (int .Values.operator.replicas) 1) }}
# Keeps drains of several nodes from evicting all replicas at once. Without a replica, no group moves and no drain waits.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # a replica that is not ready never holds up a drain
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
{{- end }}
