# Follows examples/postgresql.yaml. The image is empty, and the pod mounts the programs of this machine.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: db}
spec:
  nodes: [n1, n2, n3]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata:
      labels: {app: db, quorate.io/group: db}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext: {runAsUser: 65534, runAsGroup: 65534}
      containers:
      - name: postgres
        image: $IMAGE
        imagePullPolicy: Never
        command:
        - /bin/sh
        - -ec
        - |
          if [ ! -d /data/db ]; then
            $BIN/initdb -D /data/db -U postgres -A trust --data-checksums
            echo 'host all all 198.18.0.0/15 trust' >>/data/db/pg_hba.conf
          fi
          exec $BIN/postgres -D /data/db -h '*' -k ''
        ports: [{name: sql, containerPort: 5432}]
        readinessProbe:
          exec: {command: [$BIN/pg_isready, -h, 127.0.0.1, -U, postgres]}
          periodSeconds: 2
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: usr, mountPath: /usr, readOnly: true}
        - {name: usr, mountPath: /bin, subPath: bin, readOnly: true}
        - {name: usr, mountPath: /lib, subPath: lib, readOnly: true}
        - {name: usr, mountPath: /lib64, subPath: lib64, readOnly: true}
        - {name: passwd, mountPath: /etc/passwd, readOnly: true}
      volumes:
      - {name: data, hostPath: {path: $DATA}}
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
