apiVersion: "v1"
kind: "List"
items:
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "g1"
    namespace: "shop"
    uid: "group-1"
  spec:
    nodes:
    - "n2"
    - "n1"
    - "n3"
    quorum:
      rule: "Majority"
      onLoss: "Suspend"
    failover:
      policy: "NextInOrder"
      gracePeriod: "40s"
    fencing:
      evidence:
      - "OutOfService"
      - "SelfFenced"
  status:
    observedGeneration: 1
    activeNode: "n2"
    homeNode: "n2"
    epoch: 1
    quorum:
      rule: "Majority"
      online: 0
      of: 3
      needed: 2
      margin: 0
      summary: "0/3"
    owners:
    - node: "n2"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "Unproven"
      message: "no Lease renewal seen yet; boot id m2/boot-1"
    - node: "n1"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "Unproven"
      message: "no Lease renewal seen yet; boot id m1/boot-1"
    - node: "n3"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "Unproven"
      message: "no Lease renewal seen yet; boot id m3/boot-1"
    resources:
    - name: "main"
      state: "InDoubt"
      pod: "g1-0"
      podUID: "g1-5"
      reason: ""
      message: ""
    inDoubt:
    - pod: "g1-0"
      podUID: "g1-5"
      resource: "main"
      node: "n2"
      bootID: "m2/boot-1"
      machine:
        nodeUID: "node-3"
        systemUUID: "m2"
        machineID: "id-m2"
        providerID: ""
      accepts:
      - "StopProof"
      - "OutOfService"
    history:
    - epoch: 1
      time: "2026-01-01T00:00:15.568Z"
      action: "Start"
      from: ""
      to: "n2"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "6s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:01:40Z"
      message: "g1-0 may still run on n2 (no Lease renewal seen yet)."
      observedGeneration: 1
      reason: "EvidenceMissing"
      status: "False"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:01:40Z"
      message: "0 of 3 owners online, 2 needed; missing: n2 (no Lease renewal seen yet), n1 (no Lease renewal seen yet), n3 (no Lease renewal seen yet); nothing is started or stopped until that is decided"
      observedGeneration: 1
      reason: "OperatorBlind"
      status: "Unknown"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:01:40Z"
      message: "g1-0 may still run on n2 (no Lease renewal seen yet)."
      observedGeneration: 1
      reason: "EvidenceMissing"
      status: "False"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:01:40Z"
      message: "g1-0 may still run on n2 (no Lease renewal seen yet)."
      observedGeneration: 1
      reason: "EvidenceMissing"
      status: "False"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:00:15Z"
      message: ""
      observedGeneration: 1
      reason: "OperatorBlind"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:00:15Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:01:40Z"
      message: "0 of 3 owners online, 2 needed; missing: n2 (no Lease renewal seen yet), n1 (no Lease renewal seen yet), n3 (no Lease renewal seen yet)"
      observedGeneration: 1
      reason: "NotQuorate"
      status: "False"
      type: "ReadyToFailOver"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n1"
    namespace: "quorate-system"
    uid: "map-7"
  data:
    schema: "1"
    node: "n1"
    nodeUID: "node-2"
    recovery: "up"
    bootID: "m1/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:00:15.568Z"
    losses: "[]"
    groups: "[\"shop/g1\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n2"
    namespace: "quorate-system"
    uid: "map-6"
  data:
    schema: "1"
    node: "n2"
    nodeUID: "node-3"
    recovery: "up"
    bootID: "m2/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:00:15.568Z"
    losses: "[]"
    groups: "[\"shop/g1\"]"
    allocations: "[{\"group\":\"shop/g1\",\"groupUID\":\"group-1\",\"epoch\":1,\"requests\":{},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n3"
    namespace: "quorate-system"
    uid: "map-8"
  data:
    schema: "1"
    node: "n3"
    nodeUID: "node-4"
    recovery: "up"
    bootID: "m3/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:00:15.568Z"
    losses: "[]"
    groups: "[\"shop/g1\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":1,\"pods\":[]}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-g1"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "g1"
      uid: "group-1"
    uid: "map-9"
  data:
    schema: "1"
    group: "g1"
    groupUID: "group-1"
    epoch: "1"
    owners: "{\"committed\":[\"n2\",\"n1\",\"n3\"]}"
    claim: "{\"epoch\":1,\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-3\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:00:15.568Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"g1-5\",\"pod\":\"g1-0\",\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-3\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"epoch\":1,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:00:15.568Z\",\"readyAt\":\"2026-01-01T00:00:21.569Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"g1\"}}"
    since: "2026-01-01T00:00:15.568Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":1,\"time\":\"2026-01-01T00:00:15.568Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n2\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:00:21.569Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-9"
      quorate.io/epoch: "1"
      quorate.io/group-uid: "group-1"
    deletionGracePeriodSeconds: 30
    deletionTimestamp: "2026-01-01T00:06:45Z"
    finalizers:
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "g1"
      controller-revision-hash: "r"
    name: "g1-0"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "StatefulSet"
      controller: true
      name: "g1"
    uid: "g1-5"
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: "metadata.name"
              operator: "In"
              values:
              - "n2"
    containers:
    - name: "db"
      resources: {}
    nodeName: "n2"
    volumes:
    - csi:
        driver: "quorate.io"
      name: "quorate"
  status:
    conditions:
    - reason: ""
      status: "True"
      type: "Ready"
    containerStatuses:
    - containerID: "c"
      name: "db"
      restartCount: 0
      state:
        running: {}
    phase: "Running"
