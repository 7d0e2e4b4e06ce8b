{{/* Labels of everything the chart makes. */}}
{{- define "quorate.labels" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version }}
{{- end }}

{{/* Who the operator is to the API server. */}}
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

{{/* Where pod policies hold. */}}
{{- define "quorate.podNamespaces" -}}
{{- if .Values.watchNamespaces }}
namespaceSelector:
  matchExpressions:
  - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson .Values.watchNamespaces }}}
{{- else }}
namespaceSelector: {}
{{- end }}
{{- end }}

{{/* Pods that belong to a group. Charts that cannot take a label away leave an empty one. */}}
{{- define "quorate.ofGroup" -}}
objectSelector:
  matchExpressions:
  - {key: quorate.io/group, operator: Exists}
  - {key: quorate.io/group, operator: NotIn, values: [""]}
{{- end }}

{{/* "true" where the operator puts on the gate. By the version, since helm template knows no kinds that a cluster has. */}}
{{- define "quorate.webhook" -}}
{{- $gate := .Values.admission.gate | default "Auto" }}
{{- if or (eq $gate "Webhook") (and (eq $gate "Auto") (semverCompare "<1.36.0-0" .Capabilities.KubeVersion.Version)) }}true{{ end }}
{{- end }}

{{/* "true" where each node has an agent. A release from before has no such values with --reuse-values. An operator outside the
cluster is reached only by an address that somebody names. */}}
{{- define "quorate.agent" -}}
{{- if and (include "quorate.agentWanted" .) (not (include "quorate.agentRefused" .)) }}true{{ end }}
{{- end }}

{{/* Why the cluster would refuse the agents' pods, so that --wait would never end. Agents that are there stay: pods wait for them. */}}
{{- define "quorate.agentRefused" -}}
{{- if not (hasKey . "agentRefused") }}{{/* The cluster is asked once. */}}
{{- $_ := set . "agentRefused" "" }}
{{- if and (include "quorate.agentWanted" .) (ne .Release.Namespace "kube-system") (not (lookup "storage.k8s.io/v1" "CSIDriver" "" "quorate.io")) }}
{{- $level := lookup "v1" "Namespace" "" .Release.Namespace | dig "metadata" "labels" "pod-security.kubernetes.io/enforce" "" }}
{{- if not $level }}
{{- range (lookup "v1" "Node" "" "").items }}
{{- if dig "status" "nodeInfo" "osImage" "" . | hasPrefix "Talos" }}
{{- $_ := set $ "agentRefused" "Talos enforces the Pod Security Standard baseline" }}
{{- end }}
{{- end }}
{{- else if and (ne $level "privileged") (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}{{/* OpenShift sets the label by what is bound there. */}}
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

{{/* How the agent's programs begin; takes the name of an AOT cache. */}}
{{- define "quorate.smallJava" -}}
- /quorate/runtime/bin/java
- -XX:AOTCache=/quorate/{{ . }}.aot
- -Xlog:aot*=off,cds*=off
- -XX:+UnlockDiagnosticVMOptions
- -XX:ArchiveRelocationMode=0 # what the cache holds is shared, and not copied
- -XX:+UseSerialGC
- -XX:+ExitOnOutOfMemoryError
- -XX:-UsePerfData # no file is written elsewhere
{{- end }}

{{/* An agent that ends at once is not rolled out any further. With minReadySeconds a DaemonSet could stand still: while the old
agent is there, too, it does not look again when they are over. */}}
{{- define "quorate.lasts" -}}
startupProbe:
  exec: {command: [/quorate/runtime/bin/java, -Xint, -XX:+UseSerialGC, -Xmx4m, --version]}
  initialDelaySeconds: 10
  timeoutSeconds: 10
  failureThreshold: 60
{{- end }}

{{/* What ends is not to wait for the sidecar of a service mesh. */}}
{{- define "quorate.alone" -}}
sidecar.istio.io/inject: "false"
linkerd.io/inject: disabled
{{- end }}

{{/* Secrets that somebody has given to the operator's account by hand. */}}
{{- define "quorate.pullSecrets" -}}
{{- with lookup "v1" "ServiceAccount" .Release.Namespace .Values.serviceAccount.name }}
{{- with .imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 0 }}
{{- end }}
{{- end }}
{{- end }}

{{/* What halts processes needs no more. */}}
{{- define "quorate.brake" -}}
- {name: permits, mountPath: /run/quorate}
- {name: control-groups, mountPath: /host/cgroup}
{{- end }}

{{/* Match condition: a gated pod must not name a node; quorate-gate-required refuses it. */}}
{{- define "quorate.notBound" -}}
- name: not-bound
  expression: object.spec.?nodeName.orValue('') == ''
{{- end }}

{{/* Where record policies hold: node records are in the operator's namespace. */}}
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

{{/* The binding of a validating policy; takes a dict of root and name. */}}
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

{{/* What the operator does in the namespaces it watches. */}}
{{- define "quorate.namespacedRules" -}}
- apiGroups: [quorate.io]
  resources: [resourcegroups] # patch: the finalizer
  verbs: [get, list, watch, patch]
- apiGroups: [quorate.io]
  resources: [resourcegroups/status]
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [resourcegroups/finalizers] # a record names its group as owner that blocks deletion
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [relocations]
  verbs: [list, watch, delete]
- apiGroups: [quorate.io]
  resources: [relocations/status]
  verbs: [update]
- apiGroups: [""]
  resources: [pods] # create: only the dry run that makes sure of the gate
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [pods/status] # a Job waits to hear that its pod on a dead node has failed
  verbs: [patch]
- apiGroups: [""]
  resources: [configmaps] # a record goes with its group, once its finalizer is taken off
  verbs: [get, list, watch, create, update]
- apiGroups: [""]
  resources: [events] # list: why a workload cannot make its next pod
  verbs: [create, list]
- apiGroups: [apps]
  resources: [statefulsets, deployments, replicasets]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [statefulsets/status, deployments/status] # an annotation has their controllers try again
  verbs: [patch]
- apiGroups: [batch]
  resources: [jobs] # list: one whose first pod is refused
  verbs: [get, list]
- apiGroups: [batch]
  resources: [cronjobs] # one that has not run yet has no Job
  verbs: [list]
- apiGroups: [""]
  resources: [services, persistentvolumeclaims] # objects that a group waits for; of other kinds see quorate-watched
  verbs: [get]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
{{- end }}

{{/* What every pod of the operator's image has in common. */}}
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
{{- with .Values.operator.tolerations }}
tolerations: {{- toYaml . | nindent 0 }}
{{- end }}
securityContext:
  runAsNonRoot: true
  {{- /* OpenShift gives each namespace its own, and takes no other. */}}
  {{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
  runAsUser: 65532
  runAsGroup: 65532
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
volumes:
- name: tmp # the JVM writes here
  emptyDir: {sizeLimit: 64Mi}
{{- end }}

{{/* Agents run from it, too. */}}
{{- define "quorate.image" -}}
image: "{{ .Values.operator.image.repository }}:{{ .Values.operator.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.operator.image.pullPolicy | default "IfNotPresent" }}
{{- end }}

{{/* And its container. */}}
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

{{/* What a CRD's versions have in common with those that the API server gives back: 1.30 leaves out what it does not know. */}}
{{- define "quorate.schemas" -}}
{{- range . }}{{ omit . "selectableFields" | toJson }}{{ end }}
{{- end }}

{{/* The kubelet's --root-dir. k0s tells by its version, and MicroK8s by a label of its nodes. */}}
{{- define "quorate.kubeletFolder" -}}
{{- $nodes := list }}
{{- if .Values.agent.kubeletFolder }}{{ .Values.agent.kubeletFolder }}
{{- else if contains "+k0s" .Capabilities.KubeVersion.Version }}/var/lib/k0s/kubelet
{{- else }}
{{- range (lookup "v1" "Node" "" "").items }}
{{- if hasKey (.metadata.labels | default dict) "microk8s.io/cluster" }}{{ $nodes = append $nodes .metadata.name }}{{ end }}
{{- end }}
{{- ternary "/var/snap/microk8s/common/var/lib/kubelet" "/var/lib/kubelet" (not (empty $nodes)) }}
{{- end }}
{{- end }}
