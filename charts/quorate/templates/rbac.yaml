{{- include "quorate.checks" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Values.serviceAccount.name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-operator
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [persistentvolumes] # to find out which nodes can reach a group's volumes
  verbs: [get]
- apiGroups: [storage.k8s.io]
  resources: [csinodes] # to find out which nodes have the drivers of those volumes
  verbs: [get, list, watch]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses, volumeattachments] # to check before a move that the next pod can get its volumes
  verbs: [get]
- apiGroups: [resource.k8s.io]
  resources: [deviceclasses] # to recognize the extended resources that only the scheduler can count
  verbs: [list]
{{- if .Values.fencing.outOfService }}
# To set the out-of-service taint on a fenced node, and to remove it when its old pods and volume attachments are gone.
- apiGroups: [""]
  resources: [nodes]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [storage.k8s.io]
  resources: [volumeattachments]
  verbs: [list]
{{- end }}
- apiGroups: [quorate.io]
  resources: [nodefences]
  verbs: [get, list, watch, create, delete]
- apiGroups: [quorate.io]
  resources: [nodefences/status]
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [nodefences/finalizers] # a fencing Job has an owner reference to its NodeFence
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [fencingmethods]
  verbs: [list, watch]
- apiGroups: [quorate.io]
  resources: [fencingmethods/status]
  verbs: [update]
{{- if not .Values.watchNamespaces }}
{{ include "quorate.namespacedRules" . }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-operator
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-operator}
{{ include "quorate.subjects" . }}
{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-operator
  namespace: {{ . }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
rules:
{{ include "quorate.namespacedRules" $ }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-operator
  namespace: {{ . }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-operator}
{{ include "quorate.subjects" $ }}
{{- end }}
---
# To read the nodes' heartbeats.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-heartbeats
  namespace: kube-node-lease
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-heartbeats
  namespace: kube-node-lease
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-heartbeats}
{{ include "quorate.subjects" . }}
---
# Aggregates the permissions for the remediation objects of other operators. Add the label quorate.io/remediation: "true" to a
# ClusterRole that allows get, list, watch, create and delete on the remediation kind, and get on its template kind. Without list
# and watch, groups cannot leave a node before another operator reboots it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-remediation
  labels: {{- include "quorate.labels" . | nindent 4 }}
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {quorate.io/remediation: "true"} # no rules field: Kubernetes manages it, and an upgrade would cause a conflict
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-remediation
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-remediation}
{{ include "quorate.subjects" . }}
---
# Aggregates the permissions for additional kinds that groups reference in spec.resources[].ref. Add the label
# quorate.io/watched: "true" to a ClusterRole that allows get on the kind.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-watched
  labels: {{- include "quorate.labels" . | nindent 4 }}
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {quorate.io/watched: "true"}
{{- if not .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-watched
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-watched}
{{ include "quorate.subjects" . }}
{{- end }}
{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-watched
  namespace: {{ . }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-watched}
{{ include "quorate.subjects" $ }}
{{- end }}
---
# Bind this role to users who may confirm that a node is off (kubectl quorate confirm-stopped) or fence a node manually.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-attester
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [quorate.io]
  resources: [nodefences]
  verbs: [get, list, create, attest, fence]
- apiGroups: [quorate.io]
  resources: [resourcegroups]
  verbs: [get, list]
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
---
# Whoever has the built-in role view, edit or admin can run kubectl quorate status, explain, history and dashboard.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-viewer
  labels: {{- include "quorate.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [quorate.io]
  resources: [resourcegroups, relocations]
  verbs: [get, list, watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases] # shows whether the operator is running, and its version
  resourceNames: [{{ .Values.operator.leaseName | quote }}]
  verbs: [get]
---
# Bind this role, for the whole cluster, to users who may run kubectl quorate simulate. It can read all pods and ConfigMaps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-simulator
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [quorate.io]
  resources: [resourcegroups, relocations, nodefences, fencingmethods]
  verbs: [list]
- apiGroups: [""]
  resources: [nodes, pods, configmaps, persistentvolumeclaims, persistentvolumes]
  verbs: [get, list]
- apiGroups: [""]
  resources: [services]
  verbs: [get]
- apiGroups: [apps]
  resources: [statefulsets, deployments, replicasets]
  verbs: [get, list]
- apiGroups: [batch]
  resources: [jobs, cronjobs]
  verbs: [get, list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
- apiGroups: [storage.k8s.io]
  resources: [volumeattachments, csinodes]
  verbs: [list]
- apiGroups: [resource.k8s.io]
  resources: [deviceclasses]
  verbs: [list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ .Values.operator.leaseName | quote }}]
  verbs: [get]
---
# Bind this role, in their namespaces, to users who may view groups and move them with a Relocation.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-relocator
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [quorate.io]
  resources: [relocations]
  verbs: [get, list, watch, create, delete]
- apiGroups: [quorate.io]
  resources: [resourcegroups]
  verbs: [get, list, watch]
---
# Events about cluster-scoped objects are stored in the default namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-events
  namespace: default
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [events]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-events
  namespace: default
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-events}
{{ include "quorate.subjects" . }}
---
# For leader election, node and cluster records, and fencing Jobs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-own
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases] # update: the Java Operator SDK checks for it at startup, although it only patches
  verbs: [get, create, update, patch]
- apiGroups: [""]
  resources: [configmaps] # delete: OpenShift requires it for giving a node's record an owner reference; a policy forbids its use
  verbs: [get, list, watch, create, update, delete]
- apiGroups: [""]
  resources: [podtemplates]
  verbs: [get]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, create, delete]
- apiGroups: [""]
  resources: [pods] # to find the node of a fencing Job's pod, and to check the agents' tokens
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-own
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-own}
{{ include "quorate.subjects" . }}
