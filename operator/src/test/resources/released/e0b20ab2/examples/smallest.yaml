# The smallest group: where it may run, in order of preference. Everything else has a default.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: orders
spec:
  nodes: [worker-1, worker-2, worker-3]
---
# The workload stays your own. The label in its pod template is all that Quorate needs; it never scales it.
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
      containers:
      - name: app
        image: registry.example.com/orders:1
