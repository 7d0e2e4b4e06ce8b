# A group whose instance really runs, and writes to a disk that all nodes have.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: db, namespace: real}
spec:
  nodes: [n1, n2, n3]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: real}
spec:
  replicas: 1
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata:
      labels: {app: db, quorate.io/group: db}
    spec:
      hostNetwork: true
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 5
      volumes: [{name: shared, hostPath: {path: $SHARED}}]
      containers:
      - name: writer
        image: $IMAGE
        imagePullPolicy: Never
        securityContext: {privileged: true}
        args: [write, /shared/db]
        env:
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: EPOCH, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['quorate.io/epoch']"}}}
        volumeMounts: [{name: shared, mountPath: /shared}]
