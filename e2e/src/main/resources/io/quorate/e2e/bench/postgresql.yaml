# Follows examples/postgresql.yaml. The image is empty, and the pod mounts the programs of this machine.
apiVersion: apps/v1
kind: $KIND
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata:
      labels: {app: db$LABELS}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext: {runAsUser: 65534, runAsGroup: 65534}
      containers:
      - name: postgres
        image: $IMAGE
        imagePullPolicy: Never
        command: [/data/postgres.sh]
        env: [{name: PGDATA, value: /volume/db}]
        ports: [{name: sql, containerPort: 5432}]
        readinessProbe:
          exec: {command: [$BIN/pg_isready, -h, 127.0.0.1, -U, postgres]}
          periodSeconds: 2
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: volume, mountPath: /volume}
        - {name: usr, mountPath: /usr, readOnly: true}
        - {name: usr, mountPath: /bin, subPath: bin, readOnly: true}
        - {name: usr, mountPath: /lib, subPath: lib, readOnly: true}
        - {name: usr, mountPath: /lib64, subPath: lib64, readOnly: true}
        - {name: passwd, mountPath: /etc/passwd, readOnly: true}
      volumes:
      - {name: data, hostPath: {path: $DATA}}
      - {name: volume, $VOLUME}
      - {name: usr, hostPath: {path: /usr}}
      - {name: passwd, hostPath: {path: /etc/passwd}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  selector: {app: db}
  ports: [{name: sql, port: 5432}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: db}}
