# A group that moves from a lost node only once a FencingMethod has switched it off; no person's word is taken. A stop that
# hangs on a node that answers is ended in the same way, a minute after the pod's own grace period.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: licence-server
spec:
  nodes: [worker-1, worker-2, worker-3]
  fencing:
    evidence: [NodeFenced]
    stopTimeout: 1m
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: licence-server
spec:
  serviceName: licence-server
  selector: {matchLabels: {app: licence-server}}
  template:
    metadata: {labels: {app: licence-server, quorate.io/group: licence-server}}
    spec:
      containers: [{name: server, image: "registry.example.com/licence-server:1"}]
