# One installation a cluster: the policies and the CRD are cluster-wide and have fixed names.

operator:
  # false: everything but the Deployment, for an operator that runs outside the cluster under the same service account.
  enabled: true
  # One replica leads, the others wait.
  replicas: 2
  image:
    repository: quorate/operator
    # Empty: the chart's appVersion.
    tag: ""
    pullPolicy: IfNotPresent
  imagePullSecrets: []
  # Name of the Lease by which the replicas elect their leader, in the release's namespace.
  leaseName: quorate
  # A node counts as down when its Lease has been silent this long. Kubelets renew every 10s, and under load some seconds
  # later: at 12s, the least that is permitted, one that is 2s late is lost, and fenced if a group runs there.
  # Below 15s, of many nodes that are cut off at once the first can count as lost before the others are late.
  # The longer of this and a group's failover.gracePeriod counts, which is 20s if not said: to fail over sooner, lower both.
  nodeDownAfter: 20s
  # When most nodes (of five or more) fall silent at once, that is more often the network than their end: nothing is
  # deleted, fenced or stopped for it until it has lasted this much longer. So it is with nodes that are not heard of
  # after the API server was away, or the operator: kubelets take up to 50s to come back. 0s: believed at once.
  massSilenceDelay: 60s
  # Under which names kubelets write the status of pods: only their word proves that one has stopped. The second is that of
  # k3s, the third of MicroK8s. kubectl get pod NAME -o yaml --show-managed-fields tells yours: the manager of phase.
  kubeletManagers: [kubelet, k3s, kubelite]
  # text, or json for a collector of logs.
  logFormat: text
  resources:
    requests: {cpu: 100m, memory: 192Mi}
    limits: {memory: 512Mi}
  # Workloads depend on it to start anywhere: it goes before them.
  priorityClassName: system-cluster-critical
  nodeSelector: {}
  tolerations: []

fencing:
  # Where many nodes of one zone are lost together, so many of its nodes may be fenced within a minute, in percent; two
  # at least. Those with the highest priority come first. 100: all at once.
  share: 30
  # Lets FencingMethods with outOfService: AfterFence declare a fenced node out of service, so that its volumes detach at
  # once. The operator may then patch Nodes, and list pods and VolumeAttachments of the whole cluster.
  outOfService: false

# An agent on each node: a group runs there only while most nodes of its list agree. So it leaves a dead node without a fencing
# device, is halted where its node is cut off, and starts after a power cut only when most of them are back. docs/agents.md tells
# what agents need, and what it rests on.
agent:
  enabled: true
  # true: new pods do not wait for agents any more. So begin before you take agents away: a kubelet can't remove a pod that has
  # waited for an agent when that is gone.
  leaving: false
  # How long a node that has lost the others still runs its groups; from 3s to 30s.
  hold: 8s
  # UDP, between nodes: firewalls have to let it through.
  port: 7412
  # What the node has promised, on its disk. It stays where it was when the agents came.
  folder: /var/lib/quorate
  # The kubelet's --root-dir, for example /data/kubelet; empty: where Kubernetes, k0s or MicroK8s have it.
  kubeletFolder: ""
  # For an operator outside the cluster, which has no agents without it: where they reach it, for example https://192.0.2.10:8443.
  operatorURL: ""
  resources:
    requests: {cpu: 20m, memory: 112Mi}
    limits: {memory: 256Mi}
  guardResources:
    requests: {cpu: 10m, memory: 48Mi}
    limits: {memory: 96Mi}
  # On a node without an agent no pod of a group starts.
  nodeSelector: {}
  tolerations: [{operator: Exists}]

serviceAccount:
  # The only account that opens the gate and writes the records.
  name: quorate

# Namespaces whose groups, pods and records the operator looks after; empty: all. With a list, rights and policies
# hold in these namespaces (and, for records, in the release's own) and nowhere else. Before you take one off the list, take
# its groups out of Quorate, as before uninstalling: nothing would keep a second instance from starting there.
watchNamespaces: []

admission:
  # What puts new pods of groups behind the gate: Policy (needs Kubernetes 1.36), or Webhook: the operator does, and while
  # none of its replicas runs, no such pod is created. Auto: the policy where the cluster is new enough, else the webhook.
  gate: Auto
  # For an operator outside the cluster: where API servers reach its webhook, for example https://192.0.2.10:10250. Start it
  # with QUORATE_WEBHOOK_PORT=10250, the port of this address.
  webhookURL: ""
  # Break-glass: user names that no policy holds back. Members of system:masters are not exempt by themselves.
  # Example: ["alice@example.com"]. Empty the list again afterwards.
  exemptUsers: []

monitoring:
  # A PodMonitor and a PrometheusRule, for clusters with prometheus-operator: docs/monitoring.md.
  enabled: false
  # By which your Prometheus selects them; that of kube-prometheus-stack wants {release: NAME-OF-ITS-RELEASE}.
  labels: {}
  # Between two scrapes, up to 120s.
  interval: 30s
  # Where alerts say that the runbook is: the address under which your people read docs/runbook.md.
  runbook: docs/runbook.md
  # A ConfigMap with the dashboard, for Grafana's sidecar (label grafana_dashboard).
  dashboard: false
