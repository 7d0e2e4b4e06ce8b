# FIG. 2: four groups on nine nodes; every workload is labelled in its pod template, nothing else.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: g220}
spec:
  nodes: [n202, n208, n214]
  failover: {gracePeriod: 12s}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: g220}
spec:
  replicas: 1
  serviceName: g220
  selector: {matchLabels: {app: g220}}
  template:
    metadata:
      labels: {app: g220, quorate.io/group: g220}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: app
        image: registry.example/app:1
        resources: {requests: {cpu: 100m, memory: 64Mi}}
---
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: g222}
spec:
  nodes: [n204, n210, n216]
  failover: {gracePeriod: 12s}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: g222}
spec:
  replicas: 1
  serviceName: g222
  selector: {matchLabels: {app: g222}}
  template:
    metadata:
      labels: {app: g222, quorate.io/group: g222}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: app
        image: registry.example/app:1
        resources: {requests: {cpu: 100m, memory: 64Mi}}
---
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: g224}
spec:
  nodes: [n206, n212, n218]
  failover: {gracePeriod: 12s}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: g224}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: g224}}
  template:
    metadata:
      labels: {app: g224, quorate.io/group: g224}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: app
        image: registry.example/app:1
        resources: {requests: {cpu: 100m, memory: 64Mi}}
---
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: g226}
spec:
  nodes: [n208, n210, n212]
  failover: {gracePeriod: 12s}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: g226}
spec:
  replicas: 1
  serviceName: g226
  selector: {matchLabels: {app: g226}}
  template:
    metadata:
      labels: {app: g226, quorate.io/group: g226}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: app
        image: registry.example/app:1
        resources: {requests: {cpu: 100m, memory: 64Mi}}
