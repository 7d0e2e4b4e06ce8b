# The group of docs/quickstart.md. It runs unchanged on a kind cluster with three workers.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: hello
spec:
  nodes: [kind-worker, kind-worker2, kind-worker3]
---
# Prints the time, its node and its epoch once a second.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hello
spec:
  serviceName: hello
  selector: {matchLabels: {app: hello}}
  template:
    metadata:
      labels:
        app: hello
        quorate.io/group: hello
    spec:
      containers:
      - name: hello
        image: busybox:1.37
        env:
        - name: NODE
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        command:
        - sh
        - -c
        - |
          trap 'exit 0' TERM
          # The node's agent provides this file. A pod that was created without agents does not have it.
          epoch=$(cat /run/quorate/epoch 2>/dev/null || echo unknown)
          while true; do
            echo "$(date +%T) running on $NODE in epoch $epoch"
            sleep 1
          done
