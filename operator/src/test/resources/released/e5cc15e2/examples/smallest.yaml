# The smallest group lists the nodes on which the workload may run, in order of preference. All other fields have defaults.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: orders
spec:
  nodes: [worker-1, worker-2, worker-3]
---
# An ordinary workload. Quorate needs only the label in its pod template, and never scales it.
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
