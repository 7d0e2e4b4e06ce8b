# Every chart value, set to something other than its default. The exceptions are operator.enabled, agent.enabled,
# agent.leaving, networkPolicy.enabled and admission.drainProtection, whose other settings remove objects from the output.
operator:
  enabled: true
  replicas: 3
  image: {repository: registry.example.com/quorate, tag: "1", pullPolicy: Always}
  imagePullSecrets: [{name: registry}]
  leaseName: lead
  nodeDownAfter: 30s
  massSilenceDelay: 10s
  kubeletManagers: [kubelite]
  logFormat: json
  logLevel: debug
  resources: {requests: {cpu: 200m, memory: 256Mi}, limits: {memory: 1Gi}}
  priorityClassName: high
  nodeSelector: {role: infra}
  tolerations: [{key: role, operator: Exists}]
fencing: {share: 50, outOfService: true, exclusiveDrivers: [disk.example.com], podTemplates: [ipmi]}
agent:
  enabled: true
  leaving: false
  hold: 12s
  port: 7500
  interface: eth1
  logLevel: warn
  folder: /data/quorate
  kubeletFolder: /data/kubelet
  operatorURL: https://192.0.2.10:8443
  resources: {requests: {cpu: 40m, memory: 128Mi}, limits: {memory: 320Mi}}
  guardResources: {requests: {cpu: 15m, memory: 64Mi}, limits: {memory: 128Mi}}
  nodeSelector: {role: storage}
  tolerations: [{key: storage, operator: Exists}]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
networkPolicy:
  enabled: true
  agentsFrom: [{ipBlock: {cidr: 192.0.2.0/25}}]
  webhookFrom: [{ipBlock: {cidr: 192.0.2.128/25}}]
  metricsFrom: [{namespaceSelector: {matchLabels: {team: monitoring}}}]
serviceAccount: {name: guard}
watchNamespaces: [shop, bank]
admission: {gate: Webhook, drainProtection: true, webhookURL: "https://192.0.2.10:10250", exemptUsers: [alice@example.com]}
monitoring:
  enabled: true
  labels: {release: prometheus}
  interval: 15s
  runbook: https://example.com/runbook
  dashboard: true
