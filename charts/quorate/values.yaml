# Install this chart only once per cluster: its admission policies and CRDs are cluster-scoped and have fixed names.

operator:
  # If false, the chart installs everything except the Deployment. Use this for an operator that runs outside the cluster
  # under the same service account.
  enabled: true
  # One replica is the leader, and the others are on standby.
  replicas: 2
  # The agents use the same image.
  image:
    repository: quorate/operator
    # Defaults to the chart's appVersion.
    tag: ""
    pullPolicy: IfNotPresent
  imagePullSecrets: []
  # The name of the Lease for leader election, in the release's namespace.
  leaseName: quorate
  # A node counts as down when its Lease has not been renewed for this long. Kubelets renew every 10s, and a few seconds later
  # under load. At the minimum of 12s, a node that is 2s late counts as lost, and is fenced if a group runs there.
  # Below 15s, if many nodes are disconnected at once, the first can count as lost before Quorate detects the mass failure.
  # The longer of this value and a group's failover.gracePeriod (20s by default) applies, so lower both to fail over sooner.
  # A group with agents usually leaves a dead node earlier: see agent.hold.
  nodeDownAfter: 20s
  # If most nodes of a cluster with five or more stop sending heartbeats at once, a network failure is the likely cause. Quorate
  # then waits this much longer before it deletes, fences or stops anything. The delay also applies to nodes that have sent no
  # heartbeat since an outage of the API server or the operator, because kubelets take up to 50s to reconnect. 0s disables it.
  massSilenceDelay: 60s
  # The field manager names under which kubelets write pod status. Only a status written by a kubelet proves that a pod has
  # stopped. k3s uses the second name, and MicroK8s the third. To find yours, run
  # kubectl get pod NAME -o yaml --show-managed-fields, and look for the manager of status.phase.
  kubeletManagers: [kubelet, k3s, kubelite]
  # text, or json for one JSON object per line. The agents use the same format.
  logFormat: text
  # debug, info, warn or error.
  logLevel: info
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 512Mi}
  # No group can start without the operator, so the operator must be scheduled before the workloads.
  priorityClassName: system-cluster-critical
  nodeSelector: {}
  tolerations: []

fencing:
  # The percentage of a zone's nodes that Quorate may fence per minute; two nodes are always allowed. Nodes that block the groups
  # with the highest priority are fenced first. 100 removes the limit.
  share: 30
  # Allows a FencingMethod with outOfService: AfterFence to set the out-of-service taint on a fenced node, so that its volumes
  # detach immediately. This lets the operator patch Nodes, and list pods and VolumeAttachments in the whole cluster.
  outOfService: false
  # The CSI drivers whose storage rejects a node's writes once a volume is detached from that node. A group with a volume of any
  # other driver fails over by votes only if its spec.fencing.evidence names SelfFenced. A wrong entry can corrupt data: read
  # docs/storage.md before you add one. Your list replaces this one.
  exclusiveDrivers:
  - ebs.csi.aws.com
  - ebs.csi.eks.amazonaws.com
  - pd.csi.storage.gke.io
  - disk.csi.azure.com
  - cinder.csi.openstack.org
  - csi.hetzner.cloud
  - dobs.csi.digitalocean.com
  - csi.vsphere.vmware.com
  # The PodTemplates of fencing Jobs that have access to the host or their own service account. Needed only if the release's
  # namespace has several PodTemplates. helm install and helm upgrade add those that already exist; helm template does not.
  podTemplates: []

# A DaemonSet runs an agent on each node. A group then runs on a node only while a majority of the group's nodes vote for it. The
# group can fail over without a fencing device, its cgroup is frozen if its node is cut off, and after a power failure it starts
# only when most of its nodes are back. See docs/agents.md for the requirements and assumptions.
agent:
  enabled: true
  # If true, new pods do not get the agent's CSI volume and run without votes. Set this, and recreate the pods of all groups,
  # before you disable the agents: the kubelet cannot remove a pod with that volume after the agent is gone.
  leaving: false
  # The longest time that a node keeps running its groups after it has lost contact with the other nodes, from 3s to 30s.
  hold: 6s
  # Lets groups on Ceph, NFS, iSCSI and other shared storage fail over without a fence. A node that loses its votes kills such a group's
  # pods and flushes their volumes, and is RESET if that does not finish in time. The guard becomes a privileged container. Read
  # docs/storage.md before you set it.
  watchdog:
    # The watchdog device on every node, for example /dev/watchdog. No other program may use it. If empty, no node is ever reset.
    device: ""
    # From 5s to 10s. The failover of such a group takes 2.4 times this much longer.
    timeout: 5s
  # The UDP port on which agents vote. Firewalls must allow it between the nodes. 0 means 7412, or 9412 for a new installation on
  # OpenShift, which opens that port by default.
  port: 0
  # The network interface on which agents vote, for example eth1. It must have this name on every node. If empty, agents use the
  # first address of their Node.
  interface: ""
  # The host directory in which each agent persists its votes. Do not change it after the agents are installed.
  folder: /var/lib/quorate
  # The kubelet's --root-dir, for example /data/kubelet. If empty, the chart uses the default of Kubernetes, k0s or MicroK8s.
  kubeletFolder: ""
  # The URL at which the agents reach an operator that runs outside the cluster, for example https://192.0.2.10:8443. With
  # operator.enabled: false, the agents are installed only if this is set.
  operatorURL: ""
  # The log level of the agent and the guard: debug, info, warn or error.
  logLevel: info
  resources:
    requests: {cpu: 20m, memory: 112Mi}
    limits: {memory: 256Mi}
  # The guard is a second container that freezes the cgroups of pods without votes, even if the agent hangs.
  guardResources:
    requests: {cpu: 10m, memory: 48Mi}
    limits: {memory: 96Mi}
  # The pods of groups do not start on a node without an agent.
  nodeSelector: {}
  tolerations: [{operator: Exists}]
  # The default excludes EKS Fargate and virtual kubelets. They cannot run an agent, and helm --wait would wait for it.
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: eks.amazonaws.com/compute-type, operator: NotIn, values: [fargate]}
          - {key: type, operator: NotIn, values: [virtual-kubelet]}

networkPolicy:
  # Creates a NetworkPolicy that allows ingress to the ports that the operator serves, also in a namespace that denies ingress by
  # default. Each list below holds the peers of a NetworkPolicy rule, for example [{ipBlock: {cidr: 10.0.0.0/16}}]. An empty list
  # allows every source, because the chart cannot know your addresses.
  enabled: true
  # Who may reach TCP 8443: all nodes, because the agents use the host's network.
  agentsFrom: []
  # Who may reach TCP 10250, the admission webhooks: the API servers.
  webhookFrom: []
  # Who may reach TCP 8080: Prometheus. Kubernetes always lets the kubelet's probes through.
  metricsFrom: []

serviceAccount:
  # The operator's service account. Only this account may remove the scheduling gate and write Quorate's records.
  name: quorate

# The namespaces in which the operator manages groups; empty means all. With a list, the RBAC rules and admission policies apply
# only in these namespaces and, for records, in the release's namespace. Before you remove a namespace from the list, remove its
# workloads from Quorate as you would before uninstalling, because nothing would prevent a second instance there.
watchNamespaces: []

admission:
  # What adds the scheduling gate to new pods of groups. Policy: a MutatingAdmissionPolicy, which requires Kubernetes 1.36.
  # Webhook: the operator; while no replica is running, these pods cannot be created. Auto: Policy if the cluster supports it,
  # otherwise Webhook.
  gate: Auto
  # Whether the operator's webhook is asked about each eviction, so that groups with spec.failover.blockDrain can make a drain
  # wait. Set this to false if the API servers cannot reach the operator's pods; each eviction would be delayed by 3 seconds.
  drainProtection: true
  # The URL at which the API servers reach the webhooks of an operator that runs outside the cluster, for example
  # https://192.0.2.10:10250. Start that operator with QUORATE_WEBHOOK_PORT set to the same port, and with QUORATE_WEBHOOKS set
  # to those in use: gate (the default), drain, or gate,drain.
  webhookURL: ""
  # For emergencies: user names that are exempt from Quorate's admission policies, for example ["alice@example.com"]. Members of
  # system:masters are not exempt automatically. Empty the list again afterwards.
  exemptUsers: []

monitoring:
  # Creates a PodMonitor and a PrometheusRule, for clusters with prometheus-operator. See docs/monitoring.md.
  enabled: false
  # The labels by which your Prometheus selects these objects. kube-prometheus-stack expects {release: NAME-OF-ITS-RELEASE}.
  labels: {}
  # The scrape interval, up to 120s.
  interval: 30s
  # The URL at which your team reads docs/runbook.md. The alerts link to it.
  runbook: docs/runbook.md
  # Creates a ConfigMap with the dashboard for Grafana's sidecar (label grafana_dashboard).
  dashboard: false
