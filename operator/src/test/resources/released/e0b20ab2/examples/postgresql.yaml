# A database on one of three nodes that can all reach its volume. A volume that is local to one node keeps it there.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: orders-db
spec:
  nodes: [worker-1, worker-2, worker-3]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-db
spec:
  serviceName: orders-db-nodes
  replicas: 1                              # a group runs one instance
  selector: {matchLabels: {app: orders-db}}
  template:
    metadata:
      labels:
        app: orders-db
        quorate.io/group: orders-db
    spec:
      # A clean stop is the quickest proof that the old instance has ended: give it the time it needs.
      terminationGracePeriodSeconds: 60
      containers:
      - name: postgres
        image: docker.io/library/postgres:18
        ports: [{name: sql, containerPort: 5432}]
        env:
        - name: POSTGRES_PASSWORD
          valueFrom: {secretKeyRef: {name: orders-db, key: password}}
        # The epoch grows with each decision about who is active. Whatever the database writes to can use it as a
        # fencing token: refuse who comes with a lower one.
        - name: FENCING_TOKEN
          valueFrom: {fieldRef: {fieldPath: "metadata.annotations['quorate.io/epoch']"}}
        # The group is active once this succeeds.
        readinessProbe:
          exec: {command: [pg_isready, -U, postgres]}
          periodSeconds: 2
        resources:
          requests: {cpu: 500m, memory: 1Gi}
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
---
apiVersion: v1
kind: Secret
metadata:
  name: orders-db
stringData:
  password: change-me
---
# Clients connect here: it follows the instance.
apiVersion: v1
kind: Service
metadata:
  name: orders-db
spec:
  selector: {app: orders-db}
  ports: [{name: sql, port: 5432}]
---
apiVersion: v1
kind: Service
metadata:
  name: orders-db-nodes
spec:
  clusterIP: None
  selector: {app: orders-db}
  ports: [{name: sql, port: 5432}]
---
# A drain may evict the instance: the group moves to the next owner. With minAvailable: 1 a drain would wait for ever.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-db
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: orders-db}}
