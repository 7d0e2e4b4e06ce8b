# Two groups that never run on the same node. If only one node is available to both, the primary gets it.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: ledger
spec:
  nodes: [worker-1, worker-2, worker-3]
  priority: 10
---
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: ledger-replica
spec:
  nodes: [worker-2, worker-3, worker-1]
  constraints:
    startAfter: [{group: ledger}]
    differentNode: [{group: ledger}]       # with strength: Preferred, it could share a node as a last resort
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger
spec:
  serviceName: ledger
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger, quorate.io/group: ledger}}
    spec:
      containers: [{name: ledger, image: "registry.example.com/ledger:1"}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger-replica
spec:
  serviceName: ledger-replica
  selector: {matchLabels: {app: ledger-replica}}
  template:
    metadata: {labels: {app: ledger-replica, quorate.io/group: ledger-replica}}
    spec:
      containers: [{name: ledger, image: "registry.example.com/ledger:1", args: [--replica]}]
