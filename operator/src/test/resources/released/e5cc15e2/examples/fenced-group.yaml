# A group that leaves a lost node only after a FencingMethod has powered the node off. It accepts neither self-fencing nor
# a manual confirmation. Quorate also fences a responsive node if the pod has not stopped one minute after its
# termination grace period.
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
