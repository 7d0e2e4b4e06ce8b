# What one KWOK process does for its node and the pods bound to it, as a kubelet would.
# A reboot's new boot id, and the restart of pods that were not deleted, are written by KwokNode.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-initialize
spec:
  resourceRef:
    apiGroup: v1
    kind: Node
  selector:
    matchExpressions:
    - key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
      operator: NotIn
      values: ["True"]
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      {{ range NodeConditions }}
      - lastHeartbeatTime: {{ $now | Quote }}
        lastTransitionTime: {{ $now | Quote }}
        message: {{ .message | Quote }}
        reason: {{ .reason | Quote }}
        status: {{ .status | Quote }}
        type: {{ .type | Quote }}
      {{ end }}
      addresses:
      - address: {{ NodeIP | Quote }}
        type: InternalIP
      - address: {{ .metadata.name | Quote }}
        type: Hostname
      phase: Running
---
# As a kubelet: the status every 5 minutes, the Lease in between.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-heartbeat
spec:
  resourceRef:
    apiGroup: v1
    kind: Node
  selector:
    matchExpressions:
    - key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
      operator: In
      values: ["True"]
  delay:
    durationMilliseconds: 300000
    jitterDurationMilliseconds: 310000
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      {{ range NodeConditions }}
      - lastHeartbeatTime: {{ $now | Quote }}
        message: {{ .message | Quote }}
        reason: {{ .reason | Quote }}
        status: {{ .status | Quote }}
        type: {{ .type | Quote }}
      {{ end }}
---
# A bound pod runs, and runs again after a reboot. With the label never-start, it stays Pending.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-run
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - key: '.metadata.deletionTimestamp'
      operator: DoesNotExist
    - key: '.status.phase'
      operator: In
      values: ["Pending", "Running"]
    - key: '.status.containerStatuses.[] | .state.running.startedAt'
      operator: DoesNotExist
    - key: '.metadata.labels["kwok.quorate.io/never-start"]'
      operator: NotIn
      values: ["true"]
  next:
    statusTemplate: |
      {{ $now := Now }}
      {{ $uid := .metadata.uid }}
      {{ $ready := ne (dig "labels" "kwok.quorate.io/never-ready" "" .metadata) "true" }}
      {{ $before := dict }}
      {{ range .status.containerStatuses }}{{ $_ := set $before .name . }}{{ end }}
      conditions:
      - lastTransitionTime: {{ $now | Quote }}
        status: "True"
        type: Initialized
      - lastTransitionTime: {{ $now | Quote }}
        status: "{{ if $ready }}True{{ else }}False{{ end }}"
        type: Ready
      - lastTransitionTime: {{ $now | Quote }}
        status: "{{ if $ready }}True{{ else }}False{{ end }}"
        type: ContainersReady
      containerStatuses:
      {{ range .spec.containers }}
      {{ $old := get $before .name | default dict }}
      {{ $restarts := get $old "restartCount" | default 0 | int }}
      - image: {{ .image | Quote }}
        imageID: ""
        name: {{ .name | Quote }}
        containerID: "kwok://{{ $uid }}-{{ .name }}-{{ $restarts }}"
        ready: {{ $ready }}
        started: true
        restartCount: {{ $restarts }}
        {{ with get $old "lastState" }}
        lastState: {{ toJson . }}
        {{ end }}
        state:
          running:
            startedAt: {{ $now | Quote }}
      {{ end }}
      initContainerStatuses:
      {{ range .spec.initContainers }}
      - image: {{ .image | Quote }}
        imageID: ""
        name: {{ .name | Quote }}
        containerID: "kwok://{{ $uid }}-{{ .name }}"
        ready: true
        restartCount: 0
        {{ if eq .restartPolicy "Always" }}
        started: true
        state:
          running:
            startedAt: {{ $now | Quote }}
        {{ else }}
        state:
          terminated:
            exitCode: 0
            reason: Completed
            startedAt: {{ $now | Quote }}
            finishedAt: {{ $now | Quote }}
        {{ end }}
      {{ end }}
      {{ $hostIPs := NodeIPsWith .spec.nodeName }}
      {{ with $hostIPs }}
      hostIP: {{ index . 0 | Quote }}
      hostIPs:
      {{ range . }}
      - ip: {{ . | Quote }}
      {{ end }}
      {{ end }}
      {{ $podIPs := PodIPsWith .spec.nodeName ( or .spec.hostNetwork false ) ( or .metadata.uid "" ) ( or .metadata.name "" ) ( or .metadata.namespace "" ) }}
      {{ with $podIPs }}
      podIP: {{ index . 0 | Quote }}
      podIPs:
      {{ range . }}
      - ip: {{ . | Quote }}
      {{ end }}
      {{ end }}
      phase: Running
      startTime: {{ or .status.startTime $now | Quote }}
---
# No longer labelled: ready.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-ready
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - key: '.metadata.deletionTimestamp'
      operator: DoesNotExist
    - key: '.status.phase'
      operator: In
      values: ["Running"]
    - key: '.status.containerStatuses.[] | .state.running.startedAt'
      operator: Exists
    - key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
      operator: NotIn
      values: ["True"]
    - key: '.metadata.labels["kwok.quorate.io/never-ready"]'
      operator: NotIn
      values: ["true"]
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      - lastTransitionTime: {{ $now | Quote }}
        status: "True"
        type: Ready
      - lastTransitionTime: {{ $now | Quote }}
        status: "True"
        type: ContainersReady
      containerStatuses:
      {{ range .status.containerStatuses }}
      - {{ set . "ready" true | toJson }}
      {{ end }}
---
# Labelled: runs, and is not ready.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-not-ready
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - key: '.metadata.deletionTimestamp'
      operator: DoesNotExist
    - key: '.status.phase'
      operator: In
      values: ["Running"]
    - key: '.status.containerStatuses.[] | .state.running.startedAt'
      operator: Exists
    - key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
      operator: In
      values: ["True"]
    - key: '.metadata.labels["kwok.quorate.io/never-ready"]'
      operator: In
      values: ["true"]
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      - lastTransitionTime: {{ $now | Quote }}
        status: "False"
        type: Ready
      - lastTransitionTime: {{ $now | Quote }}
        status: "False"
        type: ContainersReady
      containerStatuses:
      {{ range .status.containerStatuses }}
      - {{ set . "ready" false | toJson }}
      {{ end }}
---
# Labelled: its work is done. Only where nothing restarts it, as in a Job.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-complete
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - key: '.metadata.deletionTimestamp'
      operator: DoesNotExist
    - key: '.status.phase'
      operator: In
      values: ["Running"]
    - key: '.metadata.labels["kwok.quorate.io/done"]'
      operator: In
      values: ["true"]
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      - lastTransitionTime: {{ $now | Quote }}
        status: "False"
        reason: PodCompleted
        type: Ready
      - lastTransitionTime: {{ $now | Quote }}
        status: "False"
        reason: PodCompleted
        type: ContainersReady
      containerStatuses:
      {{ range .status.containerStatuses }}
      - image: {{ .image | Quote }}
        imageID: ""
        name: {{ .name | Quote }}
        containerID: {{ .containerID | Quote }}
        ready: false
        started: false
        restartCount: {{ .restartCount }}
        state:
          terminated:
            exitCode: 0
            reason: Completed
            finishedAt: {{ $now | Quote }}
      {{ end }}
      phase: Succeeded
---
# A deletion is carried out: every container is stopped, then the pod is terminal.
# Again where a write from before a hang arrives after it, and says that they run.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-terminate
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - key: '.metadata.deletionTimestamp'
      operator: Exists
    - key: >-
        if (.status.phase == "Failed" or .status.phase == "Succeeded")
        and all(.status.containerStatuses[]?; .state.running == null) then "ended" else "runs" end
      operator: NotIn
      values: ["ended"]
    - key: '.metadata.labels["kwok.quorate.io/slow-stop"]'
      operator: NotIn
      values: ["true"]
  next:
    statusTemplate: |
      {{ $now := Now }}
      {{ $uid := .metadata.uid }}
      {{ $before := dict }}
      {{ range .status.containerStatuses }}{{ $_ := set $before .name . }}{{ end }}
      {{ range .status.initContainerStatuses }}{{ $_ := set $before .name . }}{{ end }}
      conditions:
      - lastTransitionTime: {{ $now | Quote }}
        status: "False"
        reason: PodFailed
        type: Ready
      - lastTransitionTime: {{ $now | Quote }}
        status: "False"
        reason: PodFailed
        type: ContainersReady
      containerStatuses:
      {{ range .spec.containers }}
      {{ $old := get $before .name | default dict }}
      - image: {{ .image | Quote }}
        imageID: ""
        name: {{ .name | Quote }}
        {{ with get $old "containerID" }}
        containerID: {{ . | Quote }}
        {{ end }}
        ready: false
        started: false
        restartCount: {{ get $old "restartCount" | default 0 | int }}
        state:
          terminated:
            exitCode: 137
            reason: Error
            finishedAt: {{ $now | Quote }}
            {{ with dig "state" "running" "startedAt" "" $old }}
            startedAt: {{ . | Quote }}
            {{ end }}
      {{ end }}
      initContainerStatuses:
      {{ range .spec.initContainers }}
      {{ $old := get $before .name | default dict }}
      - image: {{ .image | Quote }}
        imageID: ""
        name: {{ .name | Quote }}
        {{ with get $old "containerID" }}
        containerID: {{ . | Quote }}
        {{ end }}
        ready: false
        started: false
        restartCount: {{ get $old "restartCount" | default 0 | int }}
        state:
          terminated:
            exitCode: {{ if eq .restartPolicy "Always" }}137{{ else }}0{{ end }}
            reason: {{ if eq .restartPolicy "Always" }}Error{{ else }}Completed{{ end }}
            finishedAt: {{ $now | Quote }}
      {{ end }}
      phase: Failed
---
# The kubelet's own deletion, with grace 0. Finalizers of others hold the object.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-delete
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - key: '.metadata.deletionTimestamp'
      operator: Exists
    - key: '.metadata.deletionGracePeriodSeconds'
      operator: NotIn
      values: ["0"]
    - key: '.status.phase'
      operator: In
      values: ["Failed", "Succeeded"]
  next:
    delete: true
