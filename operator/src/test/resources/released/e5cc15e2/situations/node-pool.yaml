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
    uid: "group-5"
  spec:
    failover:
      blockDrain: true
    owners:
      selector:
        matchExpressions:
        - key: "rack"
          operator: "NotIn"
          values:
          - "spare"
        matchLabels:
          pool: "db"
      count: 3
      spreadBy: "rack"
      replaceAfter: "1m"
  status:
    observedGeneration: 1
    activeNode: "n2"
    nextNode: "n3"
    epoch: 3
    quorum:
      rule: "Majority"
      online: 3
      of: 3
      needed: 2
      margin: 1
      summary: "3/3"
    owners:
    - node: "n2"
      vote: "Counted"
      takeOver: "Active"
      reason: "Claimed"
      message: ""
    - node: "n3"
      vote: "Counted"
      takeOver: "Ready"
      reason: "Eligible"
      message: ""
    - node: "n4"
      vote: "Counted"
      takeOver: "Ready"
      reason: "Eligible"
      message: ""
    resources:
    - name: "main"
      state: "Ready"
      pod: "db-0"
      podUID: "db-11"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 3
      time: "2026-01-01T00:02:52Z"
      action: "Adopt"
      from: "n2"
      to: "n2"
      reason: "VotersChanged"
      evidence: ""
    - epoch: 2
      time: "2026-01-01T00:01:56Z"
      action: "Failover"
      from: "n1"
      to: "n2"
      reason: "NodeSilent"
      evidence: "SelfFenced"
      duration:
        detect: "18s"
        stop: "4s"
        start: "8s"
        total: "30s"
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
    - lastTransitionTime: "2026-01-01T00:02:04Z"
      message: "The group is active on n2 under epoch 3."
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
    - lastTransitionTime: "2026-01-01T00:02:04Z"
      message: "db-0 is ready on n2."
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:01:56Z"
      message: "No other instance can be running."
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:02:52Z"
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
    - lastTransitionTime: "2026-01-01T00:02:52Z"
      message: "If n2 fails, the group starts on n3 once n2 has lost its votes. The other nodes also stop voting for it if only its kubelet fails."
      observedGeneration: 1
      reason: "SuccessorReady"
      status: "True"
      type: "ReadyToFailOver"
    - lastTransitionTime: "2026-01-01T00:01:06Z"
      message: "The owners are selected by pool=db,rack not spare."
      observedGeneration: 1
      reason: "Complete"
      status: "True"
      type: "OwnersSelected"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n1"
    namespace: "quorate-system"
    ownerReferences:
    - apiVersion: "v1"
      kind: "Node"
      name: "n1"
      uid: "node-1"
    uid: "map-7"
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
    groups: "[]"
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
    uid: "map-8"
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
    allocations: "[{\"group\":\"shop/db\",\"groupUID\":\"group-5\",\"epoch\":3,\"requests\":{\"cpu\":\"1\"},\"apart\":[]}]"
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
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n4"
    namespace: "quorate-system"
    uid: "map-12"
  data:
    schema: "1"
    node: "n4"
    nodeUID: "node-4"
    recovery: "up"
    bootID: "m4/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:02:52Z"
    losses: "[]"
    groups: "[\"shop/db\"]"
    allocations: "[]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":3,\"licence\":{\"epoch\":3,\"voters\":[{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262},{\"node\":\"n4\",\"number\":10420737}],\"hold\":6000,\"lock\":8000},\"pods\":[\"db-11\"]}"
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
      uid: "group-5"
    uid: "map-10"
  data:
    schema: "1"
    group: "db"
    groupUID: "group-5"
    epoch: "3"
    owners: "{\"committed\":[\"n2\",\"n3\",\"n4\"]}"
    claim: "{\"epoch\":3,\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:02:52Z\",\"reason\":\"VotersChanged\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"db-11\",\"pod\":\"db-0\",\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"epoch\":3,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:02:52Z\",\"readyAt\":\"2026-01-01T00:02:04Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"db\"}}"
    since: "2026-01-01T00:02:52Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":3,\"time\":\"2026-01-01T00:02:52Z\",\"action\":\"Adopt\",\"from\":\"n2\",\"to\":\"n2\",\"reason\":\"VotersChanged\",\"evidence\":\"\"},{\"epoch\":2,\"time\":\"2026-01-01T00:01:56Z\",\"action\":\"Failover\",\"from\":\"n1\",\"to\":\"n2\",\"reason\":\"NodeSilent\",\"evidence\":\"SelfFenced\",\"heardAt\":\"2026-01-01T00:01:34Z\",\"releasedAt\":\"2026-01-01T00:01:52Z\",\"readyAt\":\"2026-01-01T00:02:04Z\"},{\"epoch\":1,\"time\":\"2026-01-01T00:01:02Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n1\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:01:10Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-10"
      quorate.io/epoch: "3"
      quorate.io/group-uid: "group-5"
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
    uid: "db-11"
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
