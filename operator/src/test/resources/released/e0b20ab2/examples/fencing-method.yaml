# How nodes with the label fencing=ipmi are switched off: a Job, made of this PodTemplate. For administrators; apply it in
# the operator's namespace: kubectl -n quorate-system apply -f fencing-method.yaml. Try it out as docs/fencing.md says.
apiVersion: quorate.io/v1alpha1
kind: FencingMethod
metadata:
  name: ipmi
spec:
  order: 10                                # lowest first
  nodeSelector: {matchLabels: {fencing: ipmi}}
  attempts: 2
  timeout: 2m                              # each attempt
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
      # It must succeed only if the node is off, or has been. QUORATE_NODE, QUORATE_NODE_ADDRESS and QUORATE_BOOT_ID are
      # set by Quorate.
      command: [/bin/sh, -c, 'fence_ipmilan --action=off --lanplus --ip="bmc-$QUORATE_NODE" --username="$USER" --password="$PASSWORD"']
      envFrom: [{secretRef: {name: fence-ipmi}}]
---
apiVersion: v1
kind: Secret
metadata:
  name: fence-ipmi
stringData: {USER: fence, PASSWORD: change-me}
