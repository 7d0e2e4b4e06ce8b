# One group with three resources: a broker, its Service, which must have an endpoint, and a client of that Service. They start
# in this order, stop in reverse order, and move together. See docs/groups.md.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: broker
spec:
  nodes: [worker-1, worker-2, worker-3]
  resources:
  - name: broker
    startTimeout: 10m                      # if it is not ready by then, the group tries the next owner
  - name: endpoint
    after: [broker]
    ref: {apiVersion: v1, kind: Service, name: broker}     # Quorate waits for it, and never modifies it
  - name: bridge
    after: [endpoint]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
spec:
  serviceName: broker
  selector: {matchLabels: {app: broker}}
  template:
    metadata:
      labels:
        app: broker
        quorate.io/group: broker
        quorate.io/resource: broker
    spec:
      containers:
      - name: broker
        image: docker.io/library/rabbitmq:4
        ports: [{name: amqp, containerPort: 5672}]
---
apiVersion: v1
kind: Service
metadata:
  name: broker
spec:
  selector: {app: broker}
  ports: [{name: amqp, port: 5672}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bridge
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: bridge}}
  template:
    metadata:
      labels:
        app: bridge
        quorate.io/group: broker
        quorate.io/resource: bridge
    spec:
      containers:
      - name: bridge
        image: registry.example.com/bridge:1
