# A database that runs on one of three nodes. All three must be able to reach its volume: with a node-local volume, the group
# cannot fail over.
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
      # A clean shutdown is the fastest proof that the old instance has stopped, so allow enough time for it.
      terminationGracePeriodSeconds: 60
      containers:
      - name: postgres
        image: docker.io/library/postgres:18
        ports: [{name: sql, containerPort: 5432}]
        env:
        - name: POSTGRES_PASSWORD
          valueFrom: {secretKeyRef: {name: orders-db, key: password}}
        # The epoch increases whenever the group starts on another node. A system that the database writes to can use it
        # as a fencing token, by rejecting requests with a lower epoch than the highest it has seen.
        - name: FENCING_TOKEN
          valueFrom: {fieldRef: {fieldPath: "metadata.annotations['quorate.io/epoch']"}}
        # The group becomes Active when this probe succeeds.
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
# Clients connect to this Service, which follows the instance. They need timeouts to notice that a node has died: in libpq,
# set connect_timeout, tcp_user_timeout and the keepalives_* parameters.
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
# Allows a drain to evict the pod, which moves the group to the next owner. With minAvailable: 1, a drain would never finish.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-db
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: orders-db}}
