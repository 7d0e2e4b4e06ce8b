{{/* The labels of every object in the chart. */}}
{{- define "quorate.labels" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version }}
{{- end }}

{{/* The user name of the operator's service account. */}}
{{- define "quorate.operatorUser" -}}
system:serviceaccount:{{ .Release.Namespace }}:{{ .Values.serviceAccount.name }}
{{- end }}

{{/* The service account as the subject of a binding. */}}
{{- define "quorate.subjects" -}}
subjects:
- kind: ServiceAccount
  name: {{ .Values.serviceAccount.name }}
  namespace: {{ .Release.Namespace }}
{{- end }}

{{/* Match condition: the request comes from the operator. */}}
{{- define "quorate.isOperator" -}}
- name: the-operator
  expression: request.userInfo.username == {{ include "quorate.operatorUser" . | squote }}
{{- end }}

{{/* Match condition: the request comes from neither the operator nor a break-glass user. */}}
{{- define "quorate.notOperator" -}}
- name: not-the-operator
  expression: >-
    !(request.userInfo.username in
    {{ toJson (prepend .Values.admission.exemptUsers (include "quorate.operatorUser" .)) }})
{{- end }}

{{/* Match condition: the request does not come from a break-glass user. */}}
{{- define "quorate.notExempt" -}}
- name: not-exempt
  expression: >-
    !(request.userInfo.username in {{ toJson .Values.admission.exemptUsers }})
{{- end }}

{{/* The namespaces in which the policies for pods apply. */}}
{{- define "quorate.podNamespaces" -}}
{{- if .Values.watchNamespaces }}
namespaceSelector:
  matchExpressions:
  - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson .Values.watchNamespaces }}}
{{- else }}
namespaceSelector: {}
{{- end }}
{{- end }}

{{/* Selects pods that belong to a group. An empty label means no group, for charts that can override a label but not remove it. */}}
{{- define "quorate.ofGroup" -}}
objectSelector:
  matchExpressions:
  - {key: quorate.io/group, operator: Exists}
  - {key: quorate.io/group, operator: NotIn, values: [""]}
{{- end }}

{{/* "true" if the operator's webhook adds the scheduling gate. Decided by version, because helm template cannot discover API kinds. */}}
{{- define "quorate.webhook" -}}
{{- $gate := .Values.admission.gate | default "Auto" }}
{{- if or (eq $gate "Webhook") (and (eq $gate "Auto") (semverCompare "<1.36.0-0" .Capabilities.KubeVersion.Version)) }}true{{ end }}
{{- end }}

{{/* "true" if the operator's webhook guards drains. An operator outside the cluster needs admission.webhookURL for that. */}}
{{- define "quorate.drainWebhook" -}}
{{- if and (ne (toString .Values.admission.drainProtection) "false") (or .Values.operator.enabled .Values.admission.webhookURL) }}true{{ end }}
{{- end }}

{{/* The webhooks that the operator serves, separated by commas. */}}
{{- define "quorate.webhooks" -}}
{{- list (include "quorate.webhook" . | replace "true" "gate") (include "quorate.drainWebhook" . | replace "true" "drain") | compact | join "," }}
{{- end }}

{{/* "true" if the chart installs the agents. The agent values are absent after an upgrade with --reuse-values from a release
without agents. With an operator outside the cluster, the agents need agent.operatorURL. */}}
{{- define "quorate.agent" -}}
{{- if and (include "quorate.agentWanted" .) (not (include "quorate.agentRefused" .)) }}true{{ end }}
{{- end }}

{{/* The reason why Pod Security admission would reject the agents' pods, which would make --wait time out; otherwise empty.
Agents that are already installed are kept, because existing pods depend on their CSI driver. */}}
{{- define "quorate.agentRefused" -}}
{{- if not (hasKey . "agentRefused") }}{{/* Caches the result, so that the lookups run once. */}}
{{- $_ := set . "agentRefused" "" }}
{{- if and (include "quorate.agentWanted" .) (ne .Release.Namespace "kube-system") (not (lookup "storage.k8s.io/v1" "CSIDriver" "" "quorate.io")) }}
{{- $level := lookup "v1" "Namespace" "" .Release.Namespace | dig "metadata" "labels" "pod-security.kubernetes.io/enforce" "" }}
{{- if not $level }}
{{- range (lookup "v1" "Node" "" "").items }}
{{- if dig "status" "nodeInfo" "osImage" "" . | hasPrefix "Talos" }}
{{- $_ := set $ "agentRefused" "Talos enforces the Pod Security Standard baseline" }}
{{- end }}
{{- end }}
{{- else if and (ne $level "privileged") (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}{{/* OpenShift derives the label from the namespace's role bindings. */}}
{{- $_ := set . "agentRefused" (printf "the namespace enforces the Pod Security Standard %s" $level) }}
{{- end }}
{{- end }}
{{- end }}
{{- .agentRefused }}
{{- end }}

{{- define "quorate.agentWanted" -}}
{{- $agent := .Values.agent | default dict }}
{{- if and $agent.enabled (or .Values.operator.enabled $agent.operatorURL) }}true{{ end }}
{{- end }}

{{/* "true" if the chart creates the NetworkPolicy. The value is absent after an upgrade with --reuse-values from 0.1.0. */}}
{{- define "quorate.networkPolicy" -}}
{{- if and .Values.operator.enabled (dig "enabled" true (.Values.networkPolicy | default dict)) }}true{{ end }}
{{- end }}

{{/* The start of the Java command line of the agent and the guard. Takes the name of an AOT cache. */}}
{{- define "quorate.smallJava" -}}
- /quorate/runtime/bin/java
- -XX:AOTCache=/quorate/{{ . }}.aot
- -Xlog:aot*=off,cds*=off
- -XX:+UnlockDiagnosticVMOptions
- -XX:-AOTAdapterCaching # cached machine code may not suit the processor of this node
- -XX:ArchiveRelocationMode=0 # maps the AOT cache as shared memory instead of copying it
- -XX:+UseSerialGC
- -XX:+ExitOnOutOfMemoryError
- -XX:-UsePerfData # the root file system is read-only
{{- end }}

{{/* Delays readiness by 10 seconds, so that the rollout stops if a new agent crashes at startup. minReadySeconds could stall the
rollout: while the old pod still exists, the DaemonSet controller does not requeue when that time has elapsed. */}}
{{- define "quorate.lasts" -}}
startupProbe:
  exec: {command: [/quorate/runtime/bin/java, -Xint, -XX:+UseSerialGC, -Xmx4m, --version]}
  initialDelaySeconds: 10
  timeoutSeconds: 10
  failureThreshold: 60
{{- end }}

{{/* Disables service mesh sidecars, which would keep a Job or test pod from completing. */}}
{{- define "quorate.alone" -}}
sidecar.istio.io/inject: "false"
linkerd.io/inject: disabled
{{- end }}

{{/* Copies the image pull secrets that were added to the operator's service account outside of Helm. */}}
{{- define "quorate.pullSecrets" -}}
{{- with lookup "v1" "ServiceAccount" .Release.Namespace .Values.serviceAccount.name }}
{{- with .imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 0 }}
{{- end }}
{{- end }}
{{- end }}

{{/* The mounts needed to freeze a pod's cgroup: the permit files and the cgroup file system. */}}
{{- define "quorate.freezerMounts" -}}
- {name: permits, mountPath: /run/quorate}
- {name: control-groups, mountPath: /host/cgroup}
{{- if include "quorate.watchdogDevice" . }}
- {name: watches, mountPath: /run/quorate-watchdog}
{{- end }}
{{- end }}

{{/* Empty without a watchdog. The values that --reuse-values keeps from an earlier release have no agent.watchdog. */}}
{{- define "quorate.watchdogDevice" -}}
{{- dig "watchdog" "device" "" .Values.agent }}
{{- end }}

{{- define "quorate.watchdogTimeout" -}}
{{- dig "watchdog" "timeout" "5s" .Values.agent }}
{{- end }}

{{/* Match condition: a gated pod must not name a node; quorate-gate-required rejects a pod that does. A pod with an epoch
is the copy of one that ran, and quorate-gate removes its node name. */}}
{{- define "quorate.notBound" -}}
- name: not-bound
  expression: object.spec.?nodeName.orValue('') == '' || 'quorate.io/epoch' in object.metadata.?annotations.orValue({})
{{- end }}

{{/* The namespaces in which the policies for records apply. Node records are in the operator's namespace. */}}
{{- define "quorate.recordNamespaces" -}}
{{- if .Values.watchNamespaces }}
namespaceSelector:
  matchExpressions:
  - key: kubernetes.io/metadata.name
    operator: In
    values: {{ append .Values.watchNamespaces .Release.Namespace | uniq | toJson }}
{{- else }}
namespaceSelector: {}
{{- end }}
{{- end }}

{{/* The binding of a validating policy. Takes a dict with root and name. */}}
{{- define "quorate.denyBinding" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ .name }}
  labels: {{- include "quorate.labels" .root | nindent 4 }}
spec:
  policyName: {{ .name }}
  validationActions: [Deny]
{{- end }}

{{/* The operator's permissions in the namespaces that it watches. */}}
{{- define "quorate.namespacedRules" -}}
- apiGroups: [quorate.io]
  resources: [resourcegroups] # patch: to add and remove the finalizer
  verbs: [get, list, watch, patch]
- apiGroups: [quorate.io]
  resources: [resourcegroups/status]
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [resourcegroups/finalizers] # a record has an owner reference to its group with blockOwnerDeletion
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [relocations]
  verbs: [list, watch, delete]
- apiGroups: [quorate.io]
  resources: [relocations/status]
  verbs: [update]
- apiGroups: [""]
  resources: [pods] # create: only for the dry run that checks the scheduling gate
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [pods/status] # to mark a Job's pod on a dead node as failed, so that the Job replaces it
  verbs: [patch]
- apiGroups: [""]
  resources: [configmaps] # no delete: a record is garbage collected with its group, after its finalizer is removed
  verbs: [get, list, watch, create, update]
- apiGroups: [""]
  resources: [events] # list: to report why a workload cannot create its next pod
  verbs: [create, list]
- apiGroups: [apps]
  resources: [statefulsets, deployments, replicasets]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [statefulsets/status, deployments/status] # to set an annotation that makes their controllers retry
  verbs: [patch]
- apiGroups: [batch]
  resources: [jobs] # list: to find a Job whose first pod was rejected
  verbs: [get, list]
- apiGroups: [batch]
  resources: [cronjobs] # to find a CronJob that has not created a Job yet
  verbs: [list]
- apiGroups: [""]
  resources: [persistentvolumeclaims] # to notice at once that a claim is being deleted
  verbs: [list, watch]
- apiGroups: [""]
  resources: [services, persistentvolumeclaims] # objects that a group references; for other kinds, see quorate-watched
  verbs: [get]
- apiGroups: [resource.k8s.io]
  resources: [resourceclaims, resourceclaimtemplates] # to check before a move that they exist
  verbs: [get]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
{{- end }}

{{/* The pod spec fields shared by the operator, the hook Jobs and the test pod. */}}
{{- define "quorate.pod" -}}
serviceAccountName: {{ .Values.serviceAccount.name }}
{{- with .Values.operator.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .Values.operator.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 0 }}
{{- end }}
{{- with .Values.operator.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
affinity: # not a node selector for Linux, which would also exclude nodes without the label
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
      - matchExpressions: [{key: kubernetes.io/os, operator: NotIn, values: [windows]}]
{{- with .Values.operator.tolerations }}
tolerations: {{- toYaml . | nindent 0 }}
{{- end }}
securityContext:
  runAsNonRoot: true
  {{- /* OpenShift assigns a range of user IDs to each namespace and rejects any other. */}}
  {{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
  runAsUser: 65532
  runAsGroup: 65532
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
volumes:
- name: tmp # the JVM needs a writable /tmp
  emptyDir: {sizeLimit: 64Mi}
{{- end }}

{{/* The image of the operator and the agents. */}}
{{- define "quorate.image" -}}
image: "{{ .Values.operator.image.repository }}:{{ .Values.operator.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.operator.image.pullPolicy | default "IfNotPresent" }}
{{- end }}

{{/* The container fields shared by the operator, the hook Jobs and the test pod. */}}
{{- define "quorate.container" -}}
{{ include "quorate.image" . }}
{{- with .Values.operator.resources }}
resources: {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
- {name: tmp, mountPath: /tmp}
{{- end }}

{{/* A CRD's versions in a form that can be compared with the installed CRD. Kubernetes 1.30 drops selectableFields. */}}
{{- define "quorate.schemas" -}}
{{- range . }}{{ omit . "selectableFields" | toJson }}{{ end }}
{{- end }}

{{/* The kubelet's --root-dir. k0s is detected by its version, and MicroK8s by a node label. */}}
{{- define "quorate.kubeletFolder" -}}
{{- $nodes := list }}
{{- if .Values.agent.kubeletFolder }}{{ trimSuffix "/" .Values.agent.kubeletFolder }}
{{- else if contains "+k0s" .Capabilities.KubeVersion.Version }}/var/lib/k0s/kubelet
{{- else }}
{{- range (lookup "v1" "Node" "" "").items }}
{{- if hasKey (.metadata.labels | default dict) "microk8s.io/cluster" }}{{ $nodes = append $nodes .metadata.name }}{{ end }}
{{- end }}
{{- ternary "/var/snap/microk8s/common/var/lib/kubelet" "/var/lib/kubelet" (not (empty $nodes)) }}
{{- end }}
{{- end }}

{{/* Matches new Jobs in the release's namespace. */}}
{{- define "quorate.ownJobs" -}}
namespaceSelector:
  matchLabels: {kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}}
resourceRules:
- apiGroups: [batch]
  apiVersions: [v1]
  operations: [CREATE]
  resources: [jobs]
{{- end }}

{{/* The agents' UDP port. OpenShift opens 9000 to 9999 between nodes, but an existing installation keeps its port. Without access to
the cluster, as in helm template, a first installation cannot be told from an upgrade. */}}
{{- define "quorate.agentPort" -}}
{{- $port := 7412 }}
{{- if and (.Capabilities.APIVersions.Has "security.openshift.io/v1") (lookup "v1" "Namespace" "" "kube-system") }}
{{- $installed := lookup "apps/v1" "DaemonSet" .Release.Namespace "quorate-agent" }}
{{- if or (not $installed) (has (dict "name" "QUORATE_PORT" "value" "9412") (first $installed.spec.template.spec.containers).env) }}
{{- $port = 9412 }}
{{- end }}
{{- end }}
{{- .Values.agent.port | int | default $port }}
{{- end }}
