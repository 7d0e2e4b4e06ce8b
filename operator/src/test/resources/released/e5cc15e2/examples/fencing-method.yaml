# Powers off nodes with the label fencing=ipmi by running a Job from the PodTemplate below. A cluster administrator applies
# it in the operator's namespace: kubectl -n quorate-system apply -f fencing-method.yaml
# Test the method as described in docs/fencing.md.
apiVersion: quorate.io/v1alpha1
kind: FencingMethod
metadata:
  name: ipmi
spec:
  order: 10                                # lowest first
  nodeSelector: {matchLabels: {fencing: ipmi}}
  attempts: 2
  timeout: 2m                              # per attempt
  type: Job
  job: {podTemplate: fence-ipmi}
---
apiVersion: v1
kind: PodTemplate
metadata:
  name: fence-ipmi
template:
  spec:
    restartPolicy: Never
    containers:
    - name: fence
      image: registry.example.com/fence-agents:1
      # The command must succeed only if the node has been powered off. Quorate sets QUORATE_NODE, QUORATE_NODE_ADDRESS,
      # QUORATE_BOOT_ID and QUORATE_PROVIDER_ID.
      command: [/bin/sh, -c, 'fence_ipmilan --action=off --lanplus --ip="bmc-$QUORATE_NODE" --username="$USER" --password="$PASSWORD"']
      envFrom: [{secretRef: {name: fence-ipmi}}]
---
apiVersion: v1
kind: Secret
metadata:
  name: fence-ipmi
stringData: {USER: fence, PASSWORD: change-me}
