{{- if .Values.operator.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorate
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.operator.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  template:
    metadata:
      labels:
        {{- include "quorate.labels" . | nindent 8 }}
        app.kubernetes.io/component: operator
    spec:
      {{- include "quorate.pod" . | nindent 6 }}
      topologySpreadConstraints: # the loss of one node must not take down every replica
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
        matchLabelKeys: [pod-template-hash] # during an upgrade, ignore the pods that are being replaced
      containers:
      - name: operator
        env:
        - name: JAVA_TOOL_OPTIONS # exit when out of memory: otherwise a thread could die and leave its groups unmanaged
          value: >-
            -XX:+ExitOnOutOfMemoryError -XX:MaxRAMPercentage=60 -XX:+UseSerialGC -XX:TieredStopAtLevel=1
            -XX:MaxNewSize=20m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=20 -XX:-ShrinkHeapInSteps
            -Dio.netty.allocator.numDirectArenas=1
        - name: QUORATE_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: QUORATE_WATCH_NAMESPACES
          value: {{ join "," .Values.watchNamespaces | quote }}
        - name: QUORATE_LEASE_NAME
          value: {{ .Values.operator.leaseName | quote }}
        - name: QUORATE_NODE_DOWN_AFTER
          value: {{ .Values.operator.nodeDownAfter | quote }}
        - name: QUORATE_KUBELET_MANAGERS
          value: {{ join "," .Values.operator.kubeletManagers | quote }}
        - name: QUORATE_FENCE_SHARE
          value: {{ .Values.fencing.share | quote }}
        {{- if kindIs "slice" .Values.fencing.exclusiveDrivers }}{{/* Absent after --reuse-values; the operator has the same default. */}}
        - name: QUORATE_EXCLUSIVE_DRIVERS
          value: {{ join "," .Values.fencing.exclusiveDrivers | quote }}
        {{- end }}
        - name: QUORATE_MASS_SILENCE_DELAY
          value: {{ .Values.operator.massSilenceDelay | quote }}
        - name: QUORATE_LOG_FORMAT
          value: {{ .Values.operator.logFormat | default "text" }}
        - name: QUORATE_LOG_LEVEL
          value: {{ .Values.operator.logLevel | default "info" }}
        {{- if include "quorate.webhooks" . }}
        - name: QUORATE_WEBHOOK_PORT
          value: "10250"
        - name: QUORATE_WEBHOOKS
          value: {{ include "quorate.webhooks" . }}
        {{- end }}
        {{- if include "quorate.agent" . }}
        - name: QUORATE_AGENT_PORT
          value: "8443"
        - name: QUORATE_AGENT_LEAVING
          value: {{ .Values.agent.leaving | default false | quote }}
        - name: QUORATE_AGENT_HOLD
          value: {{ .Values.agent.hold | quote }}
        {{- if include "quorate.watchdogDevice" . }}
        - name: QUORATE_AGENT_WATCHDOG_TIMEOUT
          value: {{ include "quorate.watchdogTimeout" . | quote }}
        {{- end }}
        {{- with .Values.agent.operatorURL }}
        - name: QUORATE_AGENT_HOST
          value: {{ (urlParse .).hostname | quote }}
        {{- end }}
        {{- end }}
        ports:
        - {name: http, containerPort: 8080}
        {{- if include "quorate.agent" . }}
        - {name: agents, containerPort: 8443}
        {{- end }}
        {{- if include "quorate.webhooks" . }}
        - {name: webhook, containerPort: 10250} # cloud firewalls already let API servers reach this port on the nodes
        {{- end }}
        # Meanwhile a leader moves the groups of a drained node, and the API servers switch to another replica's webhook.
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          periodSeconds: 10
          timeoutSeconds: 3
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 5
          timeoutSeconds: 3
        {{- include "quorate.container" . | nindent 8 }}
{{- end }}
