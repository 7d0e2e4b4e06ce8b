{{- if and .Values.operator.enabled (include "quorate.agent" .) (not .Values.agent.interface) }}
# helm test checks from one node that the UDP port of every agent is reachable. It cannot know the addresses of agent.interface.
apiVersion: v1
kind: Pod
metadata:
  name: quorate-check-agents
  namespace: {{ .Release.Namespace }}
  labels: {{- list (include "quorate.labels" .) (include "quorate.alone" .) | join "\n" | nindent 4 }}
  annotations:
    {{- include "quorate.alone" . | nindent 4 }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  restartPolicy: Never
  hostNetwork: true # the probes must take the same path as votes
  {{- include "quorate.pod" . | nindent 2 }}
  containers:
  - name: check
    args:
    - check-agents
    - --operator-namespace={{ .Release.Namespace }}
    {{- include "quorate.container" . | nindent 4 }}
{{- end }}
