{{- if include "quorate.agent" . }}
{{- $agent := .Values.agent }}
{{- $kubelet := include "quorate.kubeletFolder" . }}
{{- $watchdog := include "quorate.watchdogDevice" . }}
{{- $least := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL") "add" (list "KILL")) | toYaml }}
# The agent on each node lets a group's pods run only while a majority of the group's nodes vote for that node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: quorate-agent
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: agent}
  updateStrategy:
    rollingUpdate: {maxSurge: 10%, maxUnavailable: 0} # the new agent takes over before the old one exits
  template:
    metadata:
      labels:
        {{- include "quorate.labels" . | nindent 8 }}
        app.kubernetes.io/component: agent
    spec:
      serviceAccountName: quorate-agent
      automountServiceAccountToken: false
      priorityClassName: system-node-critical
      hostNetwork: true # voting must keep working if the pod network fails
      dnsPolicy: ClusterFirstWithHostNet
      hostPID: true # cgroup v1 has no cgroup.kill, so the agent must signal each process
      terminationGracePeriodSeconds: 40
      nodeSelector:
        {{- merge (dict "kubernetes.io/os" "linux") $agent.nodeSelector | toYaml | nindent 8 }}
      {{- with $agent.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      tolerations: {{- toYaml $agent.tolerations | nindent 6 }}
      {{- with .Values.operator.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 6 }}
      {{- end }}
      securityContext:
        runAsUser: 0 # to write to cgroups and to the kubelet's directory
        runAsGroup: 0
        seLinuxOptions: {type: spc_t}
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: agent
        {{- include "quorate.image" . | nindent 8 }}
        securityContext: {{- $least | nindent 10 }}
        command:
        {{- include "quorate.smallJava" "agent" | nindent 8 }}
        - -XX:TieredStopAtLevel=1
        - -Xms8m # the heap grows on demand
        - -Xmx24m
        - -Dio.netty.allocator.type=unpooled # CSI calls are rare, so a buffer pool would waste memory
        - -Dio.netty.tmpdir=/quorate # Netty needs an existing directory, but writes nothing to it
        - --enable-native-access=ALL-UNNAMED
        - --sun-misc-unsafe-memory-access=allow
        - -cp
        - /quorate/quorate-agent.jar
        - io.quorate.agent.Main
        env:
        - name: QUORATE_NODE
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: QUORATE_ADDRESS
          valueFrom: {fieldRef: {fieldPath: status.hostIP}}
        - name: QUORATE_PORT
          value: {{ include "quorate.agentPort" . | quote }}
        {{- with $agent.interface }}
        - name: QUORATE_INTERFACE
          value: {{ quote . }}
        {{- end }}
        - name: QUORATE_OPERATOR
          value: {{ $agent.operatorURL | default (printf "https://quorate-agents.%s.svc" .Release.Namespace) }}/agents
        - name: QUORATE_KUBELET_FOLDER
          value: {{ $kubelet }}
        {{- if $watchdog }}
        - name: QUORATE_WATCHES
          value: /run/quorate-watchdog
        {{- end }}
        - name: QUORATE_CONTROL_GROUPS
          value: /host/cgroup
        - name: QUORATE_LOG_FORMAT
          value: {{ .Values.operator.logFormat | default "text" }}
        - name: QUORATE_LOG_LEVEL
          value: {{ $agent.logLevel | default "info" }}
        - name: MALLOC_ARENA_MAX # glibc would otherwise create a malloc arena per thread
          value: "1"
        {{- include "quorate.lasts" . | nindent 8 }}
        resources: {{- toYaml $agent.resources | nindent 10 }}
        volumeMounts:
        - {name: home, mountPath: /var/lib/quorate}
        - {name: identity, mountPath: /var/run/secrets/quorate, readOnly: true}
        # HostToContainer: otherwise the volumes of other pods would stay mounted in here after the kubelet has unmounted them.
        - {name: kubelet-pods, mountPath: {{ $kubelet }}/pods, mountPropagation: HostToContainer}
        - {name: csi-socket, mountPath: {{ $kubelet }}/plugins/quorate.io}
        - {name: plugins-registry, mountPath: {{ $kubelet }}/plugins_registry}
        - {name: pod-resources, mountPath: {{ $kubelet }}/pod-resources, readOnly: true}
        {{- include "quorate.freezerMounts" . | nindent 8 }}
      - name: guard # freezes the cgroups of pods whose permit has expired, even if the agent hangs or crashes
        {{- include "quorate.image" . | nindent 8 }}
        {{- if $watchdog }}
        securityContext: {privileged: true, readOnlyRootFilesystem: true} # to open the watchdog, and to shut file systems down
        {{- else }}
        securityContext: {{- $least | nindent 10 }}
        {{- end }}
        command:
        {{- include "quorate.smallJava" "guard" | nindent 8 }}
        - -Xint # the guard does too little work to need the JIT compiler
        - -XX:StringTableSize=512
        - -Xms1m
        - -Xmn512k
        - -Xmx4m
        - --enable-native-access=ALL-UNNAMED
        - -cp
        - /quorate/quorate-guard.jar
        - io.quorate.agent.Guard
        {{- if $watchdog }}
        args: [/run/quorate, /host/cgroup, /run/quorate-watchdog, {{ $kubelet }}, {{ $watchdog }}, {{ include "quorate.watchdogTimeout" . | include "quorate.seconds" | quote }}]
        {{- else }}
        args: [/run/quorate, /host/cgroup]
        {{- end }}
        env:
        - name: QUORATE_LOG_LEVEL
          value: {{ $agent.logLevel | default "info" }}
        - name: MALLOC_ARENA_MAX
          value: "1"
        {{- include "quorate.lasts" . | nindent 8 }}
        resources: {{- toYaml $agent.guardResources | nindent 10 }}
        volumeMounts:
        {{- include "quorate.freezerMounts" . | nindent 8 }}
        {{- if $watchdog }}
        - {name: kubelet, mountPath: {{ $kubelet }}, mountPropagation: HostToContainer}
        {{- end }}
      volumes:
      {{- if $watchdog }}
      - name: watches # one directory per device, so that a guard hands over only to one with the same device
        hostPath: {path: /run/quorate-watchdog/{{ replace "/" "_" $watchdog }}, type: DirectoryOrCreate}
      - name: kubelet # the guard flushes the volumes that the kubelet has mounted
        hostPath: {path: {{ $kubelet }}, type: Directory}
      {{- end }}
      - name: home # the node's votes must survive a reboot
        hostPath: {path: {{ $agent.folder }}, type: DirectoryOrCreate}
      - name: permits
        hostPath: {path: /run/quorate, type: DirectoryOrCreate}
      - name: control-groups
        hostPath: {path: /sys/fs/cgroup, type: Directory}
      - name: kubelet-pods # the agent writes the epoch file into the volume of each pod that it admits
        hostPath: {path: {{ $kubelet }}/pods, type: Directory}
      - name: csi-socket
        hostPath: {path: {{ $kubelet }}/plugins/quorate.io, type: DirectoryOrCreate}
      - name: plugins-registry
        hostPath: {path: {{ $kubelet }}/plugins_registry, type: Directory}
      - name: pod-resources # the agent connects to this socket to learn whether the kubelet is running
        hostPath: {path: {{ $kubelet }}/pod-resources, type: Directory}
      - name: identity
        projected:
          sources:
          - serviceAccountToken: {audience: quorate, path: token}
          - configMap: # created by the operator; the first agents wait until it exists
              name: quorate-agents
              items: [{key: ca.crt, path: ca.crt}]
---
# This account has no permissions. The agents get everything that they need from the operator.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-agent
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
{{- include "quorate.pullSecrets" . }}
automountServiceAccountToken: false
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-agent
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:openshift:scc:privileged"}
subjects:
- {kind: ServiceAccount, name: quorate-agent, namespace: {{ .Release.Namespace }}}
{{- end }}
---
# The agent is a CSI driver. The kubelet must mount the agent's inline volume before it starts a group's pod.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: quorate.io
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
    security.openshift.io/csi-ephemeral-volume-profile: restricted
spec:
  attachRequired: false
  podInfoOnMount: true
  fsGroupPolicy: None
  volumeLifecycleModes: [Ephemeral]
{{- if not (include "quorate.webhook" .) }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: quorate-votes
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded # also mounts the volume in containers that other admission plugins add
  paramKind: {apiVersion: storage.k8s.io/v1, kind: CSIDriver}
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    {{- include "quorate.ofGroup" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  {{- include "quorate.notBound" . | nindent 2 }}
  {{- if $agent.leaving }}
  - name: not-leaving # the policy stays, because an API server cannot restart the watch of CSIDrivers that it stops with it
    expression: "false"
  {{- end }}
  - name: agents-are-there # an agent has connected; in a cluster that runs no agents, pods must not wait for one
    expression: params.metadata.?annotations[?'quorate.io/agents'].orValue('') == 'heard'
  - name: processes-of-the-node # freezing the cgroup might not stop the processes in a sandbox or virtual machine
    expression: object.spec.?runtimeClassName.orValue('') == '' && object.spec.?os.?name.orValue('linux') == 'linux'
  - name: selects-linux # many Windows pods only select their nodes, and do not set spec.os
    expression: object.spec.?nodeSelector[?'kubernetes.io/os'].orValue('linux') == 'linux'
  mutations:
  - patchType: ApplyConfiguration # merges by name
    applyConfiguration:
      expression: |-
        Object{spec: Object.spec{
          volumes: [Object.spec.volumes{name: 'quorate-votes', csi: Object.spec.volumes.csi{driver: 'quorate.io'}}],
          containers: object.spec.containers.map(c, Object.spec.containers{name: c.name, volumeMounts: [
            Object.spec.containers.volumeMounts{name: 'quorate-votes', mountPath: '/run/quorate', readOnly: true}]})
        }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: quorate-votes
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  policyName: quorate-votes
  paramRef: {name: quorate.io, parameterNotFoundAction: Allow}
{{- end }}
---
# Lets the operator authenticate the agents' tokens, annotate the CSIDriver, and detach the volumes of a pod on a lost node.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-agents
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [storage.k8s.io]
  resources: [csidrivers]
  resourceNames: [quorate.io]
  verbs: [get, patch]
- apiGroups: [storage.k8s.io]
  resources: [volumeattachments]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [nodes/status] # the policy quorate-operator-nodes limits this
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-agents
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-agents}
{{ include "quorate.subjects" . }}
{{- if not $agent.operatorURL }}
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-agents
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  selector: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  # Only the controller manager adds an address, and it may be electing its leader just when a restarted replica takes over.
  publishNotReadyAddresses: true
  ports:
  - {port: 443, targetPort: agents}
{{- end }}
{{- end }}
