apiVersion: "v1"
kind: "List"
items:
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "db"
    namespace: "shop"
    uid: "group-4"
  spec:
    nodes:
    - "n1"
    - "n2"
    - "n3"
    failover:
      onKubeletFailure: "WaitForFence"
  status:
    observedGeneration: 1
    activeNode: "n1"
    homeNode: "n1"
    nextNode: "n2"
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
    resources:
    - name: "main"
      state: "Ready"
      pod: "db-0"
      podUID: "db-5"
      reason: ""
      message: ""
    inDoubt: []
    heldPods:
    - pod: "db-debug"
      podUID: "db-10"
      message: "DaemonSet debug is not the group's workload, which is StatefulSet db; remove the label quorate.io/group from the pod template of DaemonSet debug, or, to run both on the same node, label the second template quorate.io/resource: NAME and list both main and NAME in spec.resources"
    history:
    - epoch: 1
      time: "2026-01-01T00:01:02Z"
      action: "Start"
      from: ""
      to: "n1"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "8s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:01:10Z"
      message: "The group is active on n1 under epoch 1."
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: "The group has 3 of 3 owners online and needs 2."
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:01:10Z"
      message: "db-0 is ready on n1. Pod db-debug is held at the scheduling gate (DaemonSet debug is not the group's workload, which is StatefulSet db; remove the label quorate.io/group from the pod template of DaemonSet debug, or, to run both on the same node, label the second template quorate.io/resource: NAME and list both main and NAME in spec.resources)."
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: "No other instance can be running."
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: "If n1 fails, the group starts on n2 once n1 has lost its votes. If the node only loses its connection to the API server, the group fails over once an administrator has powered it off."
      observedGeneration: 1
      reason: "SuccessorReady"
      status: "True"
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
    uid: "map-6"
  data:
    schema: "1"
    node: "n1"
    nodeUID: "node-1"
    recovery: "up"
    bootID: "m1/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:01:02Z"
    losses: "[]"
    groups: "[\"shop/db\"]"
    allocations: "[{\"group\":\"shop/db\",\"groupUID\":\"group-4\",\"epoch\":1,\"requests\":{\"cpu\":\"1\"},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n2"
    namespace: "quorate-system"
    uid: "map-7"
  data:
    schema: "1"
    node: "n2"
    nodeUID: "node-2"
    recovery: "up"
    bootID: "m2/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:01:02Z"
    losses: "[]"
    groups: "[\"shop/db\"]"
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
    uid: "map-8"
  data:
    schema: "1"
    node: "n3"
    nodeUID: "node-3"
    recovery: "up"
    bootID: "m3/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:01:02Z"
    losses: "[]"
    groups: "[\"shop/db\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":1,\"licence\":{\"epoch\":1,\"voters\":[{\"node\":\"n1\",\"number\":1414906606},{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262}],\"hold\":6000,\"lock\":8000},\"pods\":[\"db-5\"]}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-db"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "db"
      uid: "group-4"
    uid: "map-9"
  data:
    schema: "1"
    group: "db"
    groupUID: "group-4"
    epoch: "1"
    owners: "{\"committed\":[\"n1\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":1,\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-1\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:01:02Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"db-5\",\"pod\":\"db-0\",\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-1\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"epoch\":1,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:01:02Z\",\"readyAt\":\"2026-01-01T00:01:10Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"db\"}}"
    since: "2026-01-01T00:01:02Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":1,\"time\":\"2026-01-01T00:01:02Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n1\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:01:10Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-9"
      quorate.io/epoch: "1"
      quorate.io/group-uid: "group-4"
    finalizers:
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "db"
      controller-revision-hash: "r"
    name: "db-0"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "StatefulSet"
      controller: true
      name: "db"
    uid: "db-5"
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
      resources:
        requests:
          cpu: "1"
      volumeMounts:
      - name: "quorate-votes"
    nodeName: "n1"
    volumes:
    - csi:
        driver: "quorate.io"
      name: "quorate-votes"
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
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      quorate.io/group: "db"
    name: "db-debug"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "DaemonSet"
      controller: true
      name: "debug"
    uid: "db-10"
  spec:
    containers:
    - name: "db"
      resources: {}
    schedulingGates:
    - name: "quorate.io/quorum"
  status:
    phase: "Pending"
