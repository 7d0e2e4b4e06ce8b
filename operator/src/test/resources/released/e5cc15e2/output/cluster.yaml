apiVersion: "v1"
kind: "List"
items:
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "broker"
    namespace: "shop"
    resourceVersion: "348"
    uid: "group-15"
  spec:
    nodes:
    - "n4"
    - "n2"
    - "n3"
    fencing:
      evidence:
      - "Attested"
  status:
    observedGeneration: 1
    activeNode: "n4"
    homeNode: "n4"
    nextNode: "n2"
    epoch: 1
    quorum:
      rule: "Majority"
      online: 2
      of: 3
      needed: 2
      margin: 0
      summary: "2/3"
    owners:
    - node: "n4"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "NodeSilent"
      message: "Node n4 sends no heartbeats (Lease renewals). Its boot ID is m4/boot-1."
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
      state: "InDoubt"
      pod: "broker-0"
      podUID: "broker-16"
      reason: ""
      message: ""
    inDoubt:
    - pod: "broker-0"
      podUID: "broker-16"
      resource: "main"
      node: "n4"
      bootID: "m4/boot-1"
      machine:
        nodeUID: "node-4"
        systemUUID: "m4"
        machineID: "id-m4"
        providerID: ""
      accepts:
      - "StopProof"
      - "Attested"
    heldPods:
    - pod: "broker-debug"
      podUID: "broker-22"
      message: "DaemonSet debug is not the group's workload, which is StatefulSet broker; remove the label quorate.io/group from the pod template of DaemonSet debug, or, to run both on the same node, label the second template quorate.io/resource: NAME and list both main and NAME in spec.resources"
    history:
    - epoch: 1
      time: "2026-01-01T00:02:22Z"
      action: "Start"
      from: ""
      to: "n4"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "8s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:03:52Z"
      message: "broker-0 may still be running on n4 (no heartbeats). Node n4 was declared down at 2026-01-01T00:03:52Z. Power off n4. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n4 --boot-id m4/boot-1`. Once the stop is proven, the group starts on n2."
      observedGeneration: 1
      reason: "FenceNeeded"
      status: "False"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:02:26Z"
      message: "The group has 2 of 3 owners online and needs 2. Missing: n4 (no heartbeats)."
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:03:52Z"
      message: "Node n4 sends no heartbeats (Lease renewals). Node n4 was declared down at 2026-01-01T00:03:52Z. Pod broker-debug is held at the scheduling gate (DaemonSet debug is not the group's workload, which is StatefulSet broker; remove the label quorate.io/group from the pod template of DaemonSet debug, or, to run both on the same node, label the second template quorate.io/resource: NAME and list both main and NAME in spec.resources)."
      observedGeneration: 1
      reason: "NodeSilent"
      status: "Unknown"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:03:52Z"
      message: "broker-0 may still be running on n4 (no heartbeats)."
      observedGeneration: 1
      reason: "EvidenceMissing"
      status: "False"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:02:26Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:03:52Z"
      message: "broker-0 may still be running on n4 (no heartbeats). Node n4 was declared down at 2026-01-01T00:03:52Z. Power off n4. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n4 --boot-id m4/boot-1`. Once the stop is proven, the group starts on n2."
      observedGeneration: 1
      reason: "FenceNeeded"
      status: "True"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:02:26Z"
      message: "The group would lose quorum if n2 or n3 failed."
      observedGeneration: 1
      reason: "NoMargin"
      status: "False"
      type: "ReadyToFailOver"
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "cache"
    namespace: "shop"
    resourceVersion: "140"
    uid: "group-18"
  spec:
    nodes:
    - "n1"
    - "n2"
    - "n3"
    fencing:
      evidence:
      - "Attested"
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
      pod: "cache-0"
      podUID: "cache-19"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 1
      time: "2026-01-01T00:03:02Z"
      action: "Start"
      from: ""
      to: "n1"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "8s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:03:10Z"
      message: "The group is active on n1 under epoch 1."
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:03:06Z"
      message: "The group has 3 of 3 owners online and needs 2."
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:03:10Z"
      message: "cache-0 is ready on n1."
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:03:06Z"
      message: "No other instance can be running."
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:03:06Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:03:06Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:03:06Z"
      message: "If n1 failed, an administrator would have to confirm that it is powered off. Create a FencingMethod that selects the node. Or add SelfFenced to spec.fencing.evidence, so that the agents can prove the stop."
      observedGeneration: 1
      reason: "NoFencing"
      status: "False"
      type: "ReadyToFailOver"
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "db"
    namespace: "shop"
    resourceVersion: "48"
    uid: "group-5"
  spec:
    nodes:
    - "n1"
    - "n2"
    - "n3"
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
      podUID: "db-6"
      reason: ""
      message: ""
    inDoubt: []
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
      message: "db-0 is ready on n1."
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
      message: "If n1 fails, the group starts on n2 once n1 has lost its votes. The other nodes also stop voting for it if only its kubelet fails."
      observedGeneration: 1
      reason: "SuccessorReady"
      status: "True"
      type: "ReadyToFailOver"
- apiVersion: "quorate.io/v1alpha1"
  kind: "ResourceGroup"
  metadata:
    finalizers:
    - "quorate.io/release"
    generation: 1
    name: "ledger"
    namespace: "shop"
    resourceVersion: "183"
    uid: "group-11"
  spec:
    nodes:
    - "n4"
    - "n2"
    - "n3"
  status:
    observedGeneration: 1
    activeNode: "n2"
    homeNode: "n4"
    epoch: 2
    quorum:
      rule: "Majority"
      online: 2
      of: 3
      needed: 2
      margin: 0
      summary: "2/3"
    owners:
    - node: "n4"
      vote: "Missing"
      takeOver: "Impossible"
      reason: "NodeSilent"
      message: "Node n4 sends no heartbeats (Lease renewals). Its boot ID is m4/boot-1."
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
    resources:
    - name: "main"
      state: "Ready"
      pod: "ledger-0"
      podUID: "ledger-21"
      reason: ""
      message: ""
    inDoubt: []
    history:
    - epoch: 2
      time: "2026-01-01T00:03:56Z"
      action: "Failover"
      from: "n4"
      to: "n2"
      reason: "NodeSilent"
      evidence: "SelfFenced"
      duration:
        detect: "18s"
        stop: "4s"
        start: "8s"
        total: "30s"
    - epoch: 1
      time: "2026-01-01T00:01:42Z"
      action: "Start"
      from: ""
      to: "n4"
      reason: "FirstEligibleOwner"
      evidence: ""
      duration:
        start: "8s"
    conditions:
    - lastTransitionTime: "2026-01-01T00:04:04Z"
      message: "The group is active on n2 under epoch 2."
      observedGeneration: 1
      reason: "Active"
      status: "True"
      type: "Ready"
    - lastTransitionTime: "2026-01-01T00:01:46Z"
      message: "The group has 2 of 3 owners online and needs 2. Missing: n4 (no heartbeats)."
      observedGeneration: 1
      reason: "Majority"
      status: "True"
      type: "Quorate"
    - lastTransitionTime: "2026-01-01T00:04:04Z"
      message: "ledger-0 is ready on n2."
      observedGeneration: 1
      reason: "InstancesReady"
      status: "True"
      type: "Active"
    - lastTransitionTime: "2026-01-01T00:03:56Z"
      message: "No other instance can be running."
      observedGeneration: 1
      reason: "NoOtherInstance"
      status: "True"
      type: "Exclusive"
    - lastTransitionTime: "2026-01-01T00:04:00Z"
      message: ""
      observedGeneration: 1
      reason: "Quorate"
      status: "False"
      type: "Suspended"
    - lastTransitionTime: "2026-01-01T00:01:46Z"
      message: ""
      observedGeneration: 1
      reason: "NoPersonNeeded"
      status: "False"
      type: "Stalled"
    - lastTransitionTime: "2026-01-01T00:03:52Z"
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
    resourceVersion: "131"
    uid: "map-7"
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
    allocations: "[{\"group\":\"shop/db\",\"groupUID\":\"group-5\",\"epoch\":1,\"requests\":{\"cpu\":\"1\"},\"apart\":[]},{\"group\":\"shop/cache\",\"groupUID\":\"group-18\",\"epoch\":1,\"requests\":{\"cpu\":\"1\"},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n2"
    namespace: "quorate-system"
    resourceVersion: "170"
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
    allocations: "[{\"group\":\"shop/ledger\",\"groupUID\":\"group-11\",\"epoch\":2,\"requests\":{\"cpu\":\"1\"},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    labels:
      quorate.io/record: "node"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "node-n3"
    namespace: "quorate-system"
    resourceVersion: "35"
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
    resourceVersion: "172"
    uid: "map-13"
  data:
    schema: "1"
    node: "n4"
    nodeUID: "node-4"
    recovery: "down"
    bootID: "m4/boot-1"
    contradictedBoot: ""
    fencedBoot: ""
    since: "2026-01-01T00:03:52Z"
    losses: "[\"2026-01-01T00:03:52Z\"]"
    groups: "[\"shop/ledger\"]"
    allocations: "[{\"group\":\"shop/broker\",\"groupUID\":\"group-15\",\"epoch\":1,\"requests\":{\"cpu\":\"1\"},\"apart\":[]}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":1,\"licence\":{\"epoch\":1,\"voters\":[{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262},{\"node\":\"n4\",\"number\":10420737}],\"hold\":6000,\"lock\":8000},\"pods\":[\"broker-16\"]}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-broker"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "broker"
      uid: "group-15"
    resourceVersion: "226"
    uid: "map-17"
  data:
    schema: "1"
    group: "broker"
    groupUID: "group-15"
    epoch: "1"
    owners: "{\"committed\":[\"n4\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":1,\"node\":\"n4\",\"machine\":{\"nodeUID\":\"node-4\",\"systemUUID\":\"m4\",\"machineID\":\"id-m4\",\"providerID\":\"\",\"bootID\":\"m4/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:02:22Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"broker-16\",\"pod\":\"broker-0\",\"node\":\"n4\",\"machine\":{\"nodeUID\":\"node-4\",\"systemUUID\":\"m4\",\"machineID\":\"id-m4\",\"providerID\":\"\",\"bootID\":\"m4/boot-1\"},\"epoch\":1,\"state\":\"Stopping\",\"since\":\"2026-01-01T00:02:22Z\",\"readyAt\":\"2026-01-01T00:02:30Z\",\"restarts\":0,\"deletedAt\":\"2026-01-01T00:06:42Z\",\"bootIDAtDelete\":\"m4/boot-1\"}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"broker\"}}"
    since: "2026-01-01T00:02:22Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":1,\"time\":\"2026-01-01T00:02:22Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n4\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:02:30Z\"}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":1,\"licence\":{\"epoch\":1,\"voters\":[{\"node\":\"n1\",\"number\":1414906606},{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262}],\"hold\":6000,\"lock\":8000},\"pods\":[\"cache-19\"]}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-cache"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "cache"
      uid: "group-18"
    resourceVersion: "139"
    uid: "map-20"
  data:
    schema: "1"
    group: "cache"
    groupUID: "group-18"
    epoch: "1"
    owners: "{\"committed\":[\"n1\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":1,\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-1\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:03:02Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"cache-19\",\"pod\":\"cache-0\",\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-1\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"epoch\":1,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:03:02Z\",\"readyAt\":\"2026-01-01T00:03:10Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"cache\"}}"
    since: "2026-01-01T00:03:02Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":1,\"time\":\"2026-01-01T00:03:02Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n1\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:03:10Z\"}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":1,\"licence\":{\"epoch\":1,\"voters\":[{\"node\":\"n1\",\"number\":1414906606},{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262}],\"hold\":6000,\"lock\":8000},\"pods\":[\"db-6\"]}"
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
    resourceVersion: "47"
    uid: "map-10"
  data:
    schema: "1"
    group: "db"
    groupUID: "group-5"
    epoch: "1"
    owners: "{\"committed\":[\"n1\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":1,\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-1\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:01:02Z\",\"reason\":\"FirstEligibleOwner\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"db-6\",\"pod\":\"db-0\",\"node\":\"n1\",\"machine\":{\"nodeUID\":\"node-1\",\"systemUUID\":\"m1\",\"machineID\":\"id-m1\",\"providerID\":\"\",\"bootID\":\"m1/boot-1\"},\"epoch\":1,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:01:02Z\",\"readyAt\":\"2026-01-01T00:01:10Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"db\"}}"
    since: "2026-01-01T00:01:02Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":1,\"time\":\"2026-01-01T00:01:02Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n1\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:01:10Z\"}]"
- apiVersion: "v1"
  kind: "ConfigMap"
  metadata:
    annotations:
      quorate.io/votes: "{\"epoch\":2,\"licence\":{\"epoch\":2,\"voters\":[{\"node\":\"n2\",\"number\":2069540317},{\"node\":\"n3\",\"number\":1956251262},{\"node\":\"n4\",\"number\":10420737}],\"hold\":6000,\"lock\":8000},\"pods\":[\"ledger-21\"]}"
    finalizers:
    - "quorate.io/record"
    labels:
      quorate.io/record: "group"
      app.kubernetes.io/managed-by: "quorate"
      velero.io/exclude-from-backup: "true"
    name: "quorate-group-ledger"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "quorate.io/v1alpha1"
      kind: "ResourceGroup"
      blockOwnerDeletion: true
      controller: true
      name: "ledger"
      uid: "group-11"
    resourceVersion: "182"
    uid: "map-14"
  data:
    schema: "1"
    group: "ledger"
    groupUID: "group-11"
    epoch: "2"
    owners: "{\"committed\":[\"n4\",\"n2\",\"n3\"]}"
    claim: "{\"epoch\":2,\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"state\":\"Held\",\"time\":\"2026-01-01T00:03:56Z\",\"reason\":\"NodeSilent\"}"
    instances: "[{\"resource\":\"main\",\"podUID\":\"ledger-21\",\"pod\":\"ledger-0\",\"node\":\"n2\",\"machine\":{\"nodeUID\":\"node-2\",\"systemUUID\":\"m2\",\"machineID\":\"id-m2\",\"providerID\":\"\",\"bootID\":\"m2/boot-1\"},\"epoch\":2,\"state\":\"Admitted\",\"since\":\"2026-01-01T00:03:56Z\",\"readyAt\":\"2026-01-01T00:04:04Z\",\"restarts\":0}]"
    workloads: "{\"main\":{\"kind\":\"StatefulSet\",\"name\":\"ledger\"}}"
    since: "2026-01-01T00:03:56Z"
    failures: "[]"
    avoided: "[]"
    history: "[{\"epoch\":2,\"time\":\"2026-01-01T00:03:56Z\",\"action\":\"Failover\",\"from\":\"n4\",\"to\":\"n2\",\"reason\":\"NodeSilent\",\"evidence\":\"SelfFenced\",\"heardAt\":\"2026-01-01T00:03:34Z\",\"releasedAt\":\"2026-01-01T00:03:52Z\",\"readyAt\":\"2026-01-01T00:04:04Z\"},{\"epoch\":1,\"time\":\"2026-01-01T00:01:42Z\",\"action\":\"Start\",\"from\":\"\",\"to\":\"n4\",\"reason\":\"FirstEligibleOwner\",\"evidence\":\"\",\"readyAt\":\"2026-01-01T00:01:50Z\"}]"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      quorate.io/record-uid: "map-10"
      quorate.io/epoch: "1"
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
    resourceVersion: "46"
    uid: "db-6"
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
    annotations:
      quorate.io/record-uid: "map-17"
      quorate.io/epoch: "1"
      quorate.io/group-uid: "group-15"
    deletionGracePeriodSeconds: 30
    deletionTimestamp: "2026-01-01T00:10:18Z"
    finalizers:
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "broker"
      controller-revision-hash: "r"
    name: "broker-0"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "StatefulSet"
      controller: true
      name: "broker"
    resourceVersion: "222"
    uid: "broker-16"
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
      resources:
        requests:
          cpu: "1"
      volumeMounts:
      - name: "quorate-votes"
    nodeName: "n4"
    volumes:
    - csi:
        driver: "quorate.io"
      name: "quorate-votes"
  status:
    conditions:
    - reason: ""
      status: "False"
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
    annotations:
      quorate.io/record-uid: "map-20"
      quorate.io/epoch: "1"
      quorate.io/group-uid: "group-18"
    finalizers:
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "cache"
      controller-revision-hash: "r"
    name: "cache-0"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "StatefulSet"
      controller: true
      name: "cache"
    resourceVersion: "138"
    uid: "cache-19"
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
    annotations:
      quorate.io/record-uid: "map-14"
      quorate.io/epoch: "2"
      quorate.io/group-uid: "group-11"
    finalizers:
    - "quorate.io/stop-proof"
    labels:
      quorate.io/group: "ledger"
      controller-revision-hash: "r"
    name: "ledger-0"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "StatefulSet"
      controller: true
      name: "ledger"
    resourceVersion: "181"
    uid: "ledger-21"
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
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      quorate.io/group: "broker"
    name: "broker-debug"
    namespace: "shop"
    ownerReferences:
    - apiVersion: "apps/v1"
      kind: "DaemonSet"
      controller: true
      name: "debug"
    resourceVersion: "344"
    uid: "broker-22"
  spec:
    containers:
    - name: "db"
      resources: {}
    schedulingGates:
    - name: "quorate.io/quorum"
  status:
    phase: "Pending"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    name: "n1"
    resourceVersion: "2"
    uid: "node-1"
  spec: {}
  status:
    allocatable:
      cpu: "4"
    conditions:
    - status: "True"
      type: "Ready"
    nodeInfo:
      bootID: "m1/boot-1"
      machineID: "id-m1"
      systemUUID: "m1"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    name: "n2"
    resourceVersion: "4"
    uid: "node-2"
  spec: {}
  status:
    allocatable:
      cpu: "4"
    conditions:
    - status: "True"
      type: "Ready"
    nodeInfo:
      bootID: "m2/boot-1"
      machineID: "id-m2"
      systemUUID: "m2"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    name: "n3"
    resourceVersion: "6"
    uid: "node-3"
  spec: {}
  status:
    allocatable:
      cpu: "4"
    conditions:
    - status: "True"
      type: "Ready"
    nodeInfo:
      bootID: "m3/boot-1"
      machineID: "id-m3"
      systemUUID: "m3"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    name: "n4"
    resourceVersion: "187"
    uid: "node-4"
  spec: {}
  status:
    allocatable:
      cpu: "4"
    conditions:
    - status: "Unknown"
      type: "Ready"
    nodeInfo:
      bootID: "m4/boot-1"
      machineID: "id-m4"
      systemUUID: "m4"
- apiVersion: "apps/v1"
  kind: "StatefulSet"
  metadata:
    creationTimestamp: "2026-01-01T00:06:28Z"
    generation: 1
    name: "broker"
    namespace: "shop"
    uid: "broker"
  spec:
    replicas: 1
    template:
      metadata:
        labels:
          quorate.io/group: "broker"
      spec:
        containers:
        - name: "db"
          resources:
            requests:
              cpu: "1"
  status:
    observedGeneration: 1
    updateRevision: "r"
- apiVersion: "apps/v1"
  kind: "StatefulSet"
  metadata:
    creationTimestamp: "2026-01-01T00:07:08Z"
    generation: 1
    name: "cache"
    namespace: "shop"
    uid: "cache"
  spec:
    replicas: 1
    template:
      metadata:
        labels:
          quorate.io/group: "cache"
      spec:
        containers:
        - name: "db"
          resources:
            requests:
              cpu: "1"
  status:
    observedGeneration: 1
    updateRevision: "r"
- apiVersion: "apps/v1"
  kind: "StatefulSet"
  metadata:
    creationTimestamp: "2026-01-01T00:05:08Z"
    generation: 1
    name: "db"
    namespace: "shop"
    uid: "db"
  spec:
    replicas: 1
    template:
      metadata:
        labels:
          quorate.io/group: "db"
      spec:
        containers:
        - name: "db"
          resources:
            requests:
              cpu: "1"
  status:
    observedGeneration: 1
    updateRevision: "r"
- apiVersion: "apps/v1"
  kind: "StatefulSet"
  metadata:
    creationTimestamp: "2026-01-01T00:05:48Z"
    generation: 1
    name: "ledger"
    namespace: "shop"
    uid: "ledger"
  spec:
    replicas: 1
    template:
      metadata:
        labels:
          quorate.io/group: "ledger"
      spec:
        containers:
        - name: "db"
          resources:
            requests:
              cpu: "1"
  status:
    observedGeneration: 1
    updateRevision: "r"
