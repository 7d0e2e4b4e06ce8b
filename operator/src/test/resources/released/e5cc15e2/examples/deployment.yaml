# A scheduler that must not run twice and stores nothing on disk.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: billing-scheduler
spec:
  nodes: [worker-1, worker-2, worker-3]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing-scheduler
spec:
  strategy: {type: Recreate}               # RollingUpdate would create the new pod while the old one runs
  selector: {matchLabels: {app: billing-scheduler}}
  template:
    metadata:
      labels:
        app: billing-scheduler
        quorate.io/group: billing-scheduler
    spec:
      containers:
      - name: scheduler
        image: registry.example.com/billing-scheduler:1
