apiVersion: "v1"
kind: "List"
items:
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "g2"
    namespace: "shop"
    uid: "group-2"
  spec:
    nodes:
    - "n4"
    - "n3"
    - "n1"
    quorum:
      rule: "Majority"
      onLoss: "Suspend"
    failover:
      policy: "NextInOrder"
      gracePeriod: "40s"
    fencing:
      evidence:
      - "OutOfService"
      - "NodeFenced"
      - "SelfFenced"
  status:
    observedGeneration: 1
    activeNode: "n4"
    homeNode: "n4"
    epoch: 3
    quorum:
      rule: "Majority"
      online: 2
      of: 3
      needed: 2
      margin: 0
      summary: "2/3"
    owners:
    - node: "n4"
      vote: "Counted"
      takeOver: "Active"
      reason: "Claimed"
      message: ""
    - node: "n3"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "NodeSilent"
      message: "Lease silent; boot id m3/boot-1"
    - node: "n1"
      vote: "Counted"
      takeOver: "Ready"
      reason: "Eligible"
      message: ""
    resources:
    - name: "main"
      state: "Ready"
      pod: "g2-x2"
      podUID: "g2-8"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 3
      time: "2026-01-01T00:05:02.491Z"
      action: "Adopt"
      from: "n4"
      to: "n4"
      reason: "VotersChanged"
      evidence: ""
    - epoch: 2
      time: "2026-01-01T00:04:30.773Z"
      action: "Adopt"
      from: "n4"
      to: "n4"
      reason: "VotersChanged"
      evidence: ""
    - epoch: 1
      time: "2026-01-01T00:02:01.792Z"
      action: "Start"
      from: ""
      to: "n4"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "0s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:06:19Z"
      message: "active on n4 under epoch 3"
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2025-12-31T23:59:45Z"
      message: "2 of 3 owners online, 2 needed; missing: n3 (Lease silent)"
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:06:19Z"
      message: "g2-x2 is ready on n4"
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2025-12-31T23:59:45Z"
      message: "nothing else can be running"
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:05:02Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2025-12-31T23:59:45Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:01:31Z"
      message: "the loss of n4 or n1 would cost the quorum"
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
    uid: "map-10"
  data:
    schema: "1"
    node: "n1"
    nodeUID: "node-3"
    recovery: "up"
    bootID: "m1/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2025-12-31T23:59:45.504Z"
    losses: "[]"
    groups: "[\"shop/g1\",\"shop/g2\"]"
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
    uid: "map-12"
  data:
    schema: "1"
    node: "n2"
    nodeUID: "node-4"
    recovery: "up"
    bootID: "m2/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2025-12-31T23:59:45.504Z"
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
    uid: "map-9"
  data:
    schema: "1"
    node: "n3"
    nodeUID: "node-5"
    recovery: "down"
    bootID: "m3/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:02:25.497Z"
    losses: "[\"2026-01-01T00:02:25.497Z\"]"
    groups: "[\"shop/g1\",\"shop/g2\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n4"
    namespace: "quorate-system"
    uid: "map-14"
  data:
    schema: "1"
    node: "n4"
    nodeUID: "node-6"
    recovery: "up"
    bootID: "m4/boot-2"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:02:25.497Z"
    losses: "[\"2026-01-01T00:02:25.497Z\"]"
    groups: "[\"shop/g1\",\"shop/g2\"]"
    allocations: "[{\"group\":\"shop/g1\",\"groupUID\":\"group-1\",\"epoch\":3,\"requests\":{},\"apart\":[]},{\"group\":\"shop/g2\",\"groupUID\":\"group-2\",\"epoch\":3,\"requests\":{},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":3,\"licence\":{\"epoch\":3,\"voters\":[{\"node\":\"n1\",\"number\":326283332},{\"node\":\"n3\",\"number\":1646770244},{\"node\":\"n4\",\"number\":592614003}],\"hold\":5000,\"lock\":7000},\"pods\":[\"g2-8\"]}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-g2"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "g2"
      uid: "group-2"
    uid: "map-11"
  data:
    schema: "1"
    group: "g2"
    groupUID: "group-2"
    epoch: "3"
    owners: "{\"committed\":[\"n4\",\"n3\",\"n1\"]}"
    claim: "{\"epoch\":3,\"node\":\"n4\",\"machine\":{\"nodeUID\":\"node-6\",\"systemUUID\":\"m4\",\"machineID\":\"id-m4\",\"providerID\":\"\",\"bootID\":\"m4/boot-2\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:05:02.491Z\",\"reason\":\"VotersChanged\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"g2-8\",\"pod\":\"g2-x2\",\"node\":\"n4\",\"machine\":{\"nodeUID\":\"node-6\",\"systemUUID\":\"m4\",\"machineID\":\"id-m4\",\"providerID\":\"\",\"bootID\":\"m4/boot-2\"},\"epoch\":3,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:05:02.491Z\",\"readyAt\":\"2026-01-01T00:00:40.502Z\",\"restarts\":1}]"
    workloads: "{\"main\":{\"kind\":\"Deployment\",\"name\":\"g2\"}}"
    since: "2026-01-01T00:05:02.491Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":3,\"time\":\"2026-01-01T00:05:02.491Z\",\"action\":\"Adopt\",\"from\":\"n4\",\"to\":\"n4\",\"reason\":\"VotersChanged\",\"evidence\":\"\"},{\"epoch\":2,\"time\":\"2026-01-01T00:04:30.773Z\",\"action\":\"Adopt\",\"from\":\"n4\",\"to\":\"n4\",\"reason\":\"VotersChanged\",\"evidence\":\"\"},{\"epoch\":1,\"time\":\"2026-01-01T00:02:01.792Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n4\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:00:40.502Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-11"
      quorate.io/epoch: "3"
      quorate.io/group-uid: "group-2"
    finalizers:
    - "example.com/mesh"
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "g2"
    name: "g2-x2"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "ReplicaSet"
      controller: true
      name: "g2"
    uid: "g2-8"
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: "metadata.name"
              operator: "In"
              values:
              - "n4"
    containers:
    - name: "db"
      resources: {}
    nodeName: "n4"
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
      restartCount: 1
      state:
        running: {}
    phase: "Running"
- apiVersion: "quorate.io/v1alpha1"
  kind: "FencingMethod"
  metadata:
    name: "power"
    uid: "power"
  spec:
    order: 1
    attempts: 2
    timeout: "30s"
    type: "Job"
    job:
      podTemplate: "power"
