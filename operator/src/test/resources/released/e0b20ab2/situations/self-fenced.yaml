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
    - "n3"
    - "n1"
    - "n2"
    quorum:
      rule: "Majority"
      onLoss: "Suspend"
    startup:
      policy: "HomeNode"
    failover:
      policy: "NextInOrder"
      gracePeriod: "20s"
      notReadyFor: "15s"
    fencing:
      evidence:
      - "OutOfService"
      - "SelfFenced"
    priority: 1
  status:
    observedGeneration: 1
    activeNode: "n1"
    homeNode: "n3"
    epoch: 2
    quorum:
      rule: "Majority"
      online: 2
      of: 3
      needed: 2
      margin: 0
      summary: "2/3"
    owners:
    - node: "n3"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "NodeSilent"
      message: "Lease silent; boot id m3/boot-1"
    - node: "n1"
      vote: "Counted"
      takeOver: "Active"
      reason: "Claimed"
      message: ""
    - node: "n2"
      vote: "Counted"
      takeOver: "Ready"
      reason: "Eligible"
      message: ""
    resources:
    - name: "main"
      state: "Ready"
      pod: "g1-0"
      podUID: "g1-10"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 2
      time: "2026-01-01T00:02:35.770Z"
      action: "Failover"
      from: "n3"
      to: "n1"
      reason: "NodeSilent"
      evidence: "SelfFenced"
      duration:
        detect: "16s"
        stop: "4s"
        start: "6s"
        total: "26s"
    - epoch: 1
      time: "2026-01-01T00:00:39.758Z"
      action: "Start"
      from: ""
      to: "n3"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "6s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:02:41Z"
      message: "active on n1 under epoch 2"
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:00:39Z"
      message: "2 of 3 owners online, 2 needed; missing: n3 (Lease silent)"
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:02:41Z"
      message: "g1-0 is ready on n1"
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:02:33Z"
      message: "nothing else can be running"
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:02:35Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:00:39Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:02:31Z"
      message: "the loss of n1 or n2 would cost the quorum"
      observedGeneration: 1
      reason: "NoMargin"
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
    since: "2026-01-01T00:00:39.758Z"
    losses: "[]"
    groups: "[\"shop/g1\"]"
    allocations: "[{\"group\":\"shop/g1\",\"groupUID\":\"group-1\",\"epoch\":2,\"requests\":{},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n2"
    namespace: "quorate-system"
    uid: "map-8"
  data:
    schema: "1"
    node: "n2"
    nodeUID: "node-3"
    recovery: "up"
    bootID: "m2/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:00:39.758Z"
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
    name: "node-n3"
    namespace: "quorate-system"
    uid: "map-6"
  data:
    schema: "1"
    node: "n3"
    nodeUID: "node-4"
    recovery: "down"
    bootID: "m3/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:02:35.770Z"
    losses: "[\"2026-01-01T00:02:35.770Z\"]"
    groups: "[\"shop/g1\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":1,\"licence\":{\"epoch\":1,\"voters\":[{\"node\":\"n1\",\"number\":1945825526},{\"node\":\"n2\",\"number\":1399409280},{\"node\":\"n3\",\"number\":441318577}],\"hold\":10000,\"lock\":12000},\"pods\":[\"g1-5\"]}"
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
    epoch: "2"
    owners: "{\"committed\":[\"n3\",\"n1\",\"n2\"]}"
    claim: "{\"epoch\":2,\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:02:35.770Z\",\"reason\":\"NodeSilent\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"g1-10\",\"pod\":\"g1-0\",\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"epoch\":2,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:02:35.770Z\",\"readyAt\":\"2026-01-01T00:02:41.771Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"g1\"}}"
    since: "2026-01-01T00:02:35.770Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":2,\"time\":\"2026-01-01T00:02:35.770Z\",\"action\":\"Failover\",\"from\":\"n3\",\"to\":\"n1\",\"reason\":\"NodeSilent\",\"evidence\":\"SelfFenced\",\"heardAt\":\"2026-01-01T00:02:15.767940001Z\",\"releasedAt\":\"2026-01-01T00:02:31.770Z\",\"readyAt\":\"2026-01-01T00:02:41.771Z\"},{\"epoch\":1,\"time\":\"2026-01-01T00:00:39.758Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n3\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:00:45.759Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-9"
      quorate.io/epoch: "2"
      quorate.io/group-uid: "group-1"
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
    uid: "g1-10"
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: "metadata.name"
              operator: "In"
              values:
              - "n1"
    containers:
    - name: "db"
      resources: {}
    nodeName: "n1"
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
