apiVersion: "v1"
kind: "List"
items:
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "batch"
    namespace: "shop"
    uid: "group-7"
  spec:
    nodes:
    - "n1"
    - "n2"
    - "n3"
    run: "Always"
    quorum:
      rule: "Majority"
      onLoss: "Suspend"
    failover:
      policy: "NextInOrder"
      gracePeriod: "20s"
      notReadyFor: "15s"
      applicationFailures:
        limit: 2
        avoidFor: "1m"
    fencing:
      evidence:
      - "OutOfService"
      - "SelfFenced"
    priority: 1
  status:
    observedGeneration: 1
    activeNode: "n1"
    homeNode: "n1"
    epoch: 1
    quorum:
      rule: "Majority"
      online: 3
      of: 3
      needed: 2
      margin: 1
      summary: "3/3"
    owners:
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
    - node: "n3"
      vote: "Counted"
      takeOver: "Ready"
      reason: "Eligible"
      message: ""
    resources: []
    inDoubt: []
    history:
    - epoch: 1
      time: "2025-12-31T23:59:10.466Z"
      action: "Start"
      from: ""
      to: "n1"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "6s"
    conditions:
    - lastTransitionTime: "2025-12-31T23:59:16Z"
      message: "Job migrate has ended: Complete"
      observedGeneration: 1
      reason: "NothingToRun"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2025-12-31T23:59:04Z"
      message: "3 of 3 owners online, 2 needed"
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2025-12-31T23:59:18Z"
      message: "Job migrate has ended: Complete"
      observedGeneration: 1
      reason: "NothingToRun"
      status: "False"
      type: "Active"
    - lastTransitionTime: "2025-12-31T23:59:04Z"
      message: "nothing else can be running"
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2025-12-31T23:59:10Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2025-12-31T23:59:04Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2025-12-31T23:59:04Z"
      message: "if n1 were lost, the group could not start: Job migrate has ended: Complete"
      observedGeneration: 1
      reason: "NothingToRun"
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
    uid: "map-12"
  data:
    schema: "1"
    node: "n1"
    nodeUID: "node-2"
    recovery: "up"
    bootID: "m1/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2025-12-31T23:59:10.466Z"
    losses: "[]"
    groups: "[\"shop/batch\"]"
    allocations: "[{\"group\":\"shop/batch\",\"groupUID\":\"group-7\",\"epoch\":1,\"requests\":{},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n2"
    namespace: "quorate-system"
    uid: "map-9"
  data:
    schema: "1"
    node: "n2"
    nodeUID: "node-3"
    recovery: "up"
    bootID: "m2/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2025-12-31T23:59:04.465Z"
    losses: "[]"
    groups: "[\"shop/batch\"]"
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
    uid: "map-10"
  data:
    schema: "1"
    node: "n3"
    nodeUID: "node-4"
    recovery: "up"
    bootID: "m3/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2025-12-31T23:59:04.465Z"
    losses: "[]"
    groups: "[\"shop/batch\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/finished: "{\"main\":\"migrate\"}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-batch"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "batch"
      uid: "group-7"
    uid: "map-11"
  data:
    schema: "1"
    group: "batch"
    groupUID: "group-7"
    epoch: "1"
    owners: "{\"committed\":[\"n1\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":1,\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"state\":\"Held\",\"time\":\"2025-12-31T23:59:10.466Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"migrate-8\",\"pod\":\"migrate-x1\",\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"epoch\":1,\"state\":\"Stopped\",\"since\":\"2025-12-31T23:59:10.466Z\",\"readyAt\":\"2025-12-31T23:59:16.467Z\",\"restarts\":1,\"evidence\":{\"type\":\"StopProof\",\"ref\":\"\",\"time\":\"2025-12-31T23:59:18.467Z\"}}]"
    workloads: "{\"main\":{\"kind\":\"Job\",\"name\":\"migrate\"}}"
    since: "2025-12-31T23:59:10.466Z"
    failures: "[{\"resource\":\"main\",\"node\":\"n1\",\"times\":[\"2025-12-31T23:59:18.467Z\"]}]"
    avoided: "[]"
    history: "[{\"epoch\":1,\"time\":\"2025-12-31T23:59:10.466Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n1\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2025-12-31T23:59:16.467Z\"}]"
