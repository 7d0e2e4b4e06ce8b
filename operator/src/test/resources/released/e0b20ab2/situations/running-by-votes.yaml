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
    - "n2"
    - "n4"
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
    activeNode: "n3"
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
      vote: "Counted"
      takeOver: "Active"
      reason: "Claimed"
      message: ""
    - node: "n2"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "NodeSilent"
      message: "Lease silent; boot id m2/boot-1"
    - node: "n4"
      vote: "Counted"
      takeOver: "Ready"
      reason: "Eligible"
      message: ""
    resources:
    - name: "main"
      state: "Ready"
      pod: "g1-x1"
      podUID: "g1-7"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 2
      time: "2026-01-01T00:01:21.274Z"
      action: "Start"
      from: ""
      to: "n3"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "75s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:02:36Z"
      message: "active on n3 under epoch 2"
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:02:11Z"
      message: "2 of 3 owners online, 2 needed; missing: n2 (Lease silent)"
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:02:36Z"
      message: "g1-x1 is ready on n3"
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:02:11Z"
      message: "nothing else can be running"
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:02:11Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:02:11Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:02:11Z"
      message: "the loss of n3 or n4 would cost the quorum"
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
    uid: "map-13"
  data:
    schema: "1"
    node: "n1"
    nodeUID: "node-3"
    recovery: "down"
    bootID: "m1/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:01:21.274Z"
    losses: "[\"2026-01-01T00:01:21.274Z\"]"
    groups: "[\"shop/g2\"]"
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
    uid: "map-10"
  data:
    schema: "1"
    node: "n2"
    nodeUID: "node-4"
    recovery: "down"
    bootID: "m2/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:02:47.396Z"
    losses: "[\"2026-01-01T00:02:47.396Z\"]"
    groups: "[\"shop/g1\",\"shop/g2\"]"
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
    uid: "map-9"
  data:
    schema: "1"
    node: "n3"
    nodeUID: "node-5"
    recovery: "up"
    bootID: "m3/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:00:31.274Z"
    losses: "[]"
    groups: "[\"shop/g1\",\"shop/g2\"]"
    allocations: "[{\"group\":\"shop/g1\",\"groupUID\":\"group-1\",\"epoch\":2,\"requests\":{},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n4"
    namespace: "quorate-system"
    uid: "map-11"
  data:
    schema: "1"
    node: "n4"
    nodeUID: "node-6"
    recovery: "up"
    bootID: "m4/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:00:31.274Z"
    losses: "[]"
    groups: "[\"shop/g1\",\"shop/g2\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":2,\"licence\":{\"epoch\":2,\"voters\":[{\"node\":\"n2\",\"number\":2037561559},{\"node\":\"n3\",\"number\":856022169},{\"node\":\"n4\",\"number\":548345495}],\"hold\":10000,\"lock\":12000},\"pods\":[\"g1-7\"]}"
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
    uid: "map-12"
  data:
    schema: "1"
    group: "g1"
    groupUID: "group-1"
    epoch: "2"
    owners: "{\"committed\":[\"n3\",\"n2\",\"n4\"]}"
    claim: "{\"epoch\":2,\"node\":\"n3\",\"machine\":{\"nodeUID\":\"node-5\",\"systemUUID\":\"m3\",\"machineID\":\"id-m3\",\"providerID\":\"\",\"bootID\":\"m3/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:01:21.274Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"g1-7\",\"pod\":\"g1-x1\",\"node\":\"n3\",\"machine\":{\"nodeUID\":\"node-5\",\"systemUUID\":\"m3\",\"machineID\":\"id-m3\",\"providerID\":\"\",\"bootID\":\"m3/boot-1\"},\"epoch\":2,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:01:21.274Z\",\"readyAt\":\"2026-01-01T00:02:36.275Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"Deployment\",\"name\":\"g1\"}}"
    since: "2026-01-01T00:01:21.274Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":2,\"time\":\"2026-01-01T00:01:21.274Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n3\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:02:36.275Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-12"
      quorate.io/epoch: "2"
      quorate.io/group-uid: "group-1"
    finalizers:
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "g1"
    name: "g1-x1"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "ReplicaSet"
      controller: true
      name: "g1"
    uid: "g1-7"
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: "metadata.name"
              operator: "In"
              values:
              - "n3"
    containers:
    - name: "db"
      resources: {}
    nodeName: "n3"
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
