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
    quorum:
      voters:
      - "n3"
    failover:
      onKubeletFailure: "RevokeVotes"
  status:
    observedGeneration: 1
    activeNode: "n2"
    homeNode: "n1"
    epoch: 2
    quorum:
      rule: "Majority"
      online: 2
      of: 3
      needed: 2
      margin: 0
      summary: "2/3"
    owners:
    - node: "n1"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "NodeSilent"
      message: "Node n1 sends no heartbeats (Lease renewals). Its boot ID is m1/boot-1."
    - node: "n2"
      vote: "Counted"
      takeOver: "Active"
      reason: "Claimed"
      message: ""
    - node: "n3"
      vote: "Counted"
      takeOver: "Impossible"
      reason: "VotesOnly"
      message: "Node n3 is in spec.quorum.voters, so it never runs the group."
    resources:
    - name: "main"
      state: "Ready"
      pod: "db-0"
      podUID: "db-10"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 2
      time: "2026-01-01T00:02:08Z"
      action: "Failover"
      from: "n1"
      to: "n2"
      reason: "NodeSilent"
      evidence: "SelfFenced"
      duration:
        detect: "20s"
        stop: "14s"
        start: "8s"
        total: "42s"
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
    - lastTransitionTime: "2026-01-01T00:02:16Z"
      message: "The group is active on n2 under epoch 2."
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: "The group has 2 of 3 owners online and needs 2. Missing: n1 (no heartbeats)."
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:02:16Z"
      message: "db-0 is ready on n2."
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:02:08Z"
      message: "No other instance can be running."
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:02:12Z"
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
    - lastTransitionTime: "2026-01-01T00:01:52Z"
      message: "The group would lose quorum if n2 or n3 failed."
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
    uid: "map-6"
  data:
    schema: "1"
    node: "n1"
    nodeUID: "node-1"
    recovery: "down"
    bootID: "m1/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:01:52Z"
    losses: "[\"2026-01-01T00:01:52Z\"]"
    groups: "[\"shop/db\"]"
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
    allocations: "[{\"group\":\"shop/db\",\"groupUID\":\"group-4\",\"epoch\":2,\"requests\":{\"cpu\":\"1\"},\"apart\":[]}]"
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
      quorate.io/votes: "{\"epoch\":2,\"licence\":{\"epoch\":2,\"voters\":[{\"node\":\"n1\",\"number\":1414906606},{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262}],\"hold\":6000,\"lock\":8000},\"pods\":[\"db-10\"]}"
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
    epoch: "2"
    owners: "{\"committed\":[\"n1\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":2,\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:02:08Z\",\"reason\":\"NodeSilent\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"db-10\",\"pod\":\"db-0\",\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"epoch\":2,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:02:08Z\",\"readyAt\":\"2026-01-01T00:02:16Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"db\"}}"
    since: "2026-01-01T00:02:08Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":2,\"time\":\"2026-01-01T00:02:08Z\",\"action\":\"Failover\",\"from\":\"n1\",\"to\":\"n2\",\"reason\":\"NodeSilent\",\"evidence\":\"SelfFenced\",\"heardAt\":\"2026-01-01T00:01:34Z\",\"releasedAt\":\"2026-01-01T00:01:54Z\",\"readyAt\":\"2026-01-01T00:02:16Z\"},{\"epoch\":1,\"time\":\"2026-01-01T00:01:02Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n1\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:01:10Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-9"
      quorate.io/epoch: "2"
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
    uid: "db-10"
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
      resources:
        requests:
          cpu: "1"
      volumeMounts:
      - name: "quorate-votes"
    nodeName: "n2"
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
