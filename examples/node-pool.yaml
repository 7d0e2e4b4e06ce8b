# A group in a node pool whose node names change. Quorate chooses three owners among the nodes with the label pool=db, and replaces
# those that leave. See docs/node-pools.md.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: orders
spec:
  owners:
    selector: {matchLabels: {pool: db}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  serviceName: orders
  selector: {matchLabels: {app: orders}}
  template:
    metadata:
      labels:
        app: orders
        quorate.io/group: orders
    spec:
      nodeSelector: {pool: db} # tells an autoscaler in which pool to launch the successor of this pod's node
      containers:
      - name: app
        image: registry.example.com/orders:1
---
# Keeps the pool at three nodes. To an autoscaler a standby looks empty, and a gated pod causes no scale-up. One such Deployment is
# enough for all groups of the pool whose disks are in its zone. If the pool has taints, tolerate them here too.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pool-placeholder
spec:
  replicas: 3
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: pool-placeholder}}
  template:
    metadata:
      labels: {app: pool-placeholder}
    spec:
      # Name the zone of the group's disk, so that the standbys stay where it can be attached. Omit the zone if the storage has none.
      nodeSelector: {pool: db, topology.kubernetes.io/zone: zone-a}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: pool-placeholder}}}
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      containers:
      - name: pause
        image: registry.k8s.io/pause:3.10
        # Karpenter sizes new nodes for this request alone. Limit the NodePool to instance types that also fit the group's pods.
        resources: {requests: {memory: 16Mi}}
---
# Lets the platform remove one node at a time, and only after the previous one has been replaced.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pool-placeholder
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: pool-placeholder}}
