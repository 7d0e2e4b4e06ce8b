---
# Source: quorate/templates/network.yaml
# API servers and the nodes' agents reach the operator, also where the namespace lets nothing in by default. It forbids nothing.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  policyTypes: [Ingress]
  ingress: [{}]

---
# Source: quorate/templates/critical-pods.yaml
# Some clusters, GKE's among them, take critical pods only in namespaces with a quota for them. This one limits nothing.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: quorate-critical-pods
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  hard: {pods: 1G}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: ["system-node-critical"]}

---
# Source: quorate/templates/agent.yaml
# It has no rights: the operator tells it what it has to know.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-agent
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
automountServiceAccountToken: false

---
# Source: quorate/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: guard
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0

---
# Source: quorate/templates/serving.yaml
# What the replicas alone know: the authority that signs what they show, and what the keys of groups are made of. The operator
# fills it in.
apiVersion: v1
kind: Secret
metadata:
  name: quorate-webhook
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0

---
# Source: quorate/templates/monitoring.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-dashboard
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
    grafana_dashboard: "1"
data:
  quorate.json: |-
    {
      "uid": "quorate",
      "title": "Quorate",
      "tags": ["quorate"],
      "schemaVersion": 39,
      "refresh": "30s",
      "time": {"from": "now-24h", "to": "now"},
      "templating": {
        "list": [
          {"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}
        ]
      },
      "panels": [
        {
          "id": 1, "type": "row", "title": "Does anything need me?",
          "gridPos": {"x": 0, "y": 0, "w": 24, "h": 1}
        },
        {
          "id": 2, "type": "stat", "title": "Operators that lead",
          "description": "One looks after all groups, the others wait.",
          "gridPos": {"x": 0, "y": 1, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "sum(quorate_leader) or vector(0)"}],
          "fieldConfig": {
            "defaults": {"thresholds": {"mode": "absolute", "steps": [
              {"color": "red", "value": null}, {"color": "green", "value": 1}, {"color": "red", "value": 2}
            ]}},
            "overrides": []
          }
        },
        {
          "id": 3, "type": "stat", "title": "Groups that are not ready",
          "gridPos": {"x": 0, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "sum(quorate_groups{ready!=\"True\"}) or vector(0)"}],
          "fieldConfig": {
            "defaults": {"thresholds": {"mode": "absolute", "steps": [
              {"color": "green", "value": null}, {"color": "red", "value": 1}
            ]}},
            "overrides": []
          }
        },
        {
          "id": 4, "type": "table", "title": "What is not as wished",
          "description": "kubectl describe rg -n NAMESPACE GROUP says why, and what would help.",
          "gridPos": {"x": 4, "y": 1, "w": 14, "h": 8},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "format": "table", "instant": true,
            "expr": "max by (namespace, group, condition, reason) (quorate_group_problem)"
          }],
          "transformations": [
            {"id": "organize", "options": {"excludeByName": {"Time": true, "Value": true}}}
          ]
        },
        {
          "id": 5, "type": "table", "title": "Groups that miss a node",
          "description": "How many more they may lose before they stop.",
          "gridPos": {"x": 18, "y": 1, "w": 6, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "format": "table", "instant": true,
            "expr": "min by (namespace, group) (quorate_group_spare_owners)"
          }],
          "transformations": [
            {"id": "organize", "options": {"excludeByName": {"Time": true}, "renameByName": {"Value": "spare"}}}
          ]
        },
        {
          "id": 6, "type": "table", "title": "Fencing methods that cannot be used",
          "description": "kubectl get fencingmethods -o wide says what would help.",
          "gridPos": {"x": 18, "y": 5, "w": 6, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "format": "table", "instant": true,
            "expr": "max by (method) (quorate_fencing_method_ready) == 0"
          }],
          "transformations": [
            {"id": "organize", "options": {"excludeByName": {"Time": true, "Value": true}}}
          ]
        },
        {
          "id": 7, "type": "row", "title": "Failovers",
          "gridPos": {"x": 0, "y": 9, "w": 24, "h": 1}
        },
        {
          "id": 8, "type": "bargauge", "title": "What a failover takes, on average",
          "description": "Since the operators started.",
          "gridPos": {"x": 0, "y": 10, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "instant": true, "legendFormat": "{{phase}}",
            "expr": "sum by (phase) (quorate_failover_seconds_sum) / sum by (phase) (quorate_failover_seconds_count)"
          }],
          "fieldConfig": {"defaults": {"unit": "s", "min": 0}, "overrides": []}
        },
        {
          "id": 9, "type": "timeseries", "title": "Failovers that took longer than the group's objective",
          "gridPos": {"x": 8, "y": 10, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{namespace}}/{{group}}",
            "expr": "sum by (namespace, group) (quorate_failovers_late_total)"
          }],
          "fieldConfig": {"defaults": {"decimals": 0, "min": 0}, "overrides": []}
        },
        {
          "id": 10, "type": "timeseries", "title": "Attempts to fence a node",
          "gridPos": {"x": 16, "y": 10, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{method}}: {{result}}",
            "expr": "sum by (method, result) (quorate_fence_attempts_total)"
          }],
          "fieldConfig": {"defaults": {"decimals": 0, "min": 0}, "overrides": []}
        },
        {
          "id": 11, "type": "row", "title": "What the operator costs",
          "gridPos": {"x": 0, "y": 17, "w": 24, "h": 1}
        },
        {
          "id": 12, "type": "timeseries", "title": "Requests to the API server",
          "gridPos": {"x": 0, "y": 18, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{method}} {{resource}}",
            "expr": "sum by (method, resource) (rate(quorate_api_requests_total[$__rate_interval]))"
          }],
          "fieldConfig": {"defaults": {"unit": "reqps", "min": 0, "custom": {"stacking": {"mode": "normal"}}}, "overrides": []}
        },
        {
          "id": 13, "type": "timeseries", "title": "Requests that the API server refused",
          "description": "404 and 409 belong to the work; 403 is a missing right, 429 and 5xx a busy API server.",
          "gridPos": {"x": 6, "y": 18, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{code}}",
            "expr": "sum by (code) (rate(quorate_api_requests_total{code!~\"[123]..\"}[$__rate_interval]))"
          }],
          "fieldConfig": {"defaults": {"unit": "reqps", "min": 0}, "overrides": []}
        },
        {
          "id": 14, "type": "timeseries", "title": "The slowest decision lately",
          "gridPos": {"x": 12, "y": 18, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "legendFormat": "{{pod}}", "expr": "quorate_plan_seconds_max"}],
          "fieldConfig": {"defaults": {"unit": "s", "min": 0}, "overrides": []}
        },
        {
          "id": 15, "type": "timeseries", "title": "Memory",
          "gridPos": {"x": 18, "y": 18, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{pod}}",
            "expr": "sum by (pod) (jvm_memory_used_bytes) and on (pod) quorate_leader"
          }],
          "fieldConfig": {"defaults": {"unit": "bytes", "min": 0}, "overrides": []}
        }
      ]
    }
    

---
# Source: quorate/templates/admission-webhook.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-webhook
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  resourceNames: [quorate-gate]
  verbs: [get, update]

---
# Source: quorate/templates/agent.yaml
# Whose token is this? And the volumes of what a node has halted by itself are taken away from it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-agents
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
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

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-operator
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [persistentvolumes] # from which nodes those of a group can be reached
  verbs: [get]
# The out-of-service taint on nodes that were fenced, and what is left of their last boot.
- apiGroups: [""]
  resources: [nodes]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [storage.k8s.io]
  resources: [volumeattachments]
  verbs: [list]
- apiGroups: [quorate.io]
  resources: [nodefences]
  verbs: [get, list, watch, create, delete]
- apiGroups: [quorate.io]
  resources: [nodefences/status]
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [nodefences/finalizers] # a fencing Job names its fence as owner
  verbs: [update]
- apiGroups: [quorate.io]
  resources: [fencingmethods]
  verbs: [list, watch]
- apiGroups: [quorate.io]
  resources: [fencingmethods/status]
  verbs: [update]

---
# Source: quorate/templates/rbac.yaml
# Remediation objects of other operators: label a ClusterRole that allows get, list, watch, create and delete of their
# kind, and get of its template, with quorate.io/remediation: "true". Without list and watch no group leaves a node before
# somebody else reboots it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-remediation
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {quorate.io/remediation: "true"} # no rules: they are Kubernetes' own, and an upgrade would fight for them

---
# Source: quorate/templates/rbac.yaml
# Objects that groups wait for (spec.resources[].ref), of kinds that the operator may not read by itself: label a
# ClusterRole that allows get of their kind with quorate.io/watched: "true".
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-watched
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {quorate.io/watched: "true"}

---
# Source: quorate/templates/rbac.yaml
# For people who may say that a node is off (kubectl quorate confirm-stopped), or have one fenced. Bind it to them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-attester
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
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
# Source: quorate/templates/rbac.yaml
# For people who may move groups by hand, and look at them. Bind it to them in their namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-relocator
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [quorate.io]
  resources: [relocations]
  verbs: [get, list, watch, create, delete]
- apiGroups: [quorate.io]
  resources: [resourcegroups]
  verbs: [get, list, watch]

---
# Source: quorate/templates/admission-webhook.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-webhook
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-webhook}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/agent.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-agents
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-agents}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-operator
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-operator}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-remediation
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-remediation}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-operator
  namespace: shop
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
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

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-operator
  namespace: bank
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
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

---
# Source: quorate/templates/rbac.yaml
# Heartbeats of the nodes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-heartbeats
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch]

---
# Source: quorate/templates/rbac.yaml
# Events about objects without a namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-events
  namespace: default
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [""]
  resources: [events]
  verbs: [create]

---
# Source: quorate/templates/rbac.yaml
# Leader election, node and cluster records, fencing Jobs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-own
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases] # update: without it the SDK does not begin, though it only patches
  verbs: [get, create, update, patch]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, update]
- apiGroups: [""]
  resources: [podtemplates]
  verbs: [get]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, create, delete]
- apiGroups: [""]
  resources: [pods] # where a fencing Job waits
  verbs: [list]

---
# Source: quorate/templates/serving.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-webhook
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [quorate-webhook]
  verbs: [get, update]

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-operator
  namespace: shop
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-operator}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-operator
  namespace: bank
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-operator}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-heartbeats
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-heartbeats}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-watched
  namespace: shop
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-watched}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-watched
  namespace: bank
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-watched}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-events
  namespace: default
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-events}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-own
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-own}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/serving.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-webhook
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-webhook}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/agent.yaml
# On each node: it lets the pods of a group run only while most nodes of the group's list agree.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: quorate-agent
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: agent}
  updateStrategy:
    rollingUpdate: {maxSurge: 10%, maxUnavailable: 0} # the new one takes over before the old one ends
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.1.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.1.0
        app.kubernetes.io/component: agent
    spec:
      serviceAccountName: quorate-agent
      automountServiceAccountToken: false
      priorityClassName: system-node-critical
      hostNetwork: true # what connects pods may be down while nodes reach each other
      dnsPolicy: ClusterFirstWithHostNet
      hostPID: true # control groups of version 1 can't end what they hold: each process has to be killed
      terminationGracePeriodSeconds: 40
      nodeSelector:
        kubernetes.io/os: linux
        role: storage
      tolerations:
      - key: storage
        operator: Exists
      imagePullSecrets:
      - name: registry
      securityContext:
        runAsUser: 0 # for control groups, and the kubelet's folder
        runAsGroup: 0
        seLinuxOptions: {type: spc_t}
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: agent
        image: "registry.example.com/quorate:1"
        imagePullPolicy: Always
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - KILL
            drop:
            - ALL
          readOnlyRootFilesystem: true
        command:
        - /quorate/runtime/bin/java
        - -XX:AOTCache=/quorate/agent.aot
        - -Xlog:aot*=off,cds*=off
        - -XX:+UnlockDiagnosticVMOptions
        - -XX:ArchiveRelocationMode=0 # what the cache holds is shared, and not copied
        - -XX:+UseSerialGC
        - -XX:+ExitOnOutOfMemoryError
        - -XX:-UsePerfData # no file is written elsewhere
        - -XX:TieredStopAtLevel=1
        - -Xms8m # it grows when it has to
        - -Xmx24m
        - -Dio.netty.allocator.type=unpooled # a kubelet asks seldom
        - -Dio.netty.tmpdir=/quorate # nothing is written there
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
          value: "7500"
        - name: QUORATE_OPERATOR
          value: https://192.0.2.10:8443/agents
        - name: QUORATE_KUBELET_FOLDER
          value: /data/kubelet
        - name: QUORATE_CONTROL_GROUPS
          value: /host/cgroup
        - name: QUORATE_LOG_FORMAT
          value: json
        - name: MALLOC_ARENA_MAX # the C library's, one for each thread otherwise
          value: "1"
        startupProbe:
          exec: {command: [/quorate/runtime/bin/java, -Xint, -XX:+UseSerialGC, -Xmx4m, --version]}
          initialDelaySeconds: 10
          timeoutSeconds: 10
          failureThreshold: 60
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 40m
            memory: 128Mi
        volumeMounts:
        - {name: home, mountPath: /var/lib/quorate}
        - {name: identity, mountPath: /var/run/secrets/quorate, readOnly: true}
        - {name: kubelet, mountPath: /data/kubelet}
        - {name: permits, mountPath: /run/quorate}
        - {name: control-groups, mountPath: /host/cgroup}
      - name: guard # halts what may not run any more, whatever becomes of the agent
        image: "registry.example.com/quorate:1"
        imagePullPolicy: Always
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - KILL
            drop:
            - ALL
          readOnlyRootFilesystem: true
        command:
        - /quorate/runtime/bin/java
        - -XX:AOTCache=/quorate/guard.aot
        - -Xlog:aot*=off,cds*=off
        - -XX:+UnlockDiagnosticVMOptions
        - -XX:ArchiveRelocationMode=0 # what the cache holds is shared, and not copied
        - -XX:+UseSerialGC
        - -XX:+ExitOnOutOfMemoryError
        - -XX:-UsePerfData # no file is written elsewhere
        - -Xint # it does little
        - -XX:StringTableSize=512
        - -Xms1m
        - -Xmn512k
        - -Xmx4m
        - -cp
        - /quorate/quorate-guard.jar
        - io.quorate.agent.Guard
        args: [/run/quorate, /host/cgroup]
        startupProbe:
          exec: {command: [/quorate/runtime/bin/java, -Xint, -XX:+UseSerialGC, -Xmx4m, --version]}
          initialDelaySeconds: 10
          timeoutSeconds: 10
          failureThreshold: 60
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 15m
            memory: 64Mi
        volumeMounts:
        - {name: permits, mountPath: /run/quorate}
        - {name: control-groups, mountPath: /host/cgroup}
      volumes:
      - name: home # what the node has promised outlasts its boots
        hostPath: {path: /data/quorate, type: DirectoryOrCreate}
      - name: permits
        hostPath: {path: /run/quorate, type: DirectoryOrCreate}
      - name: control-groups
        hostPath: {path: /sys/fs/cgroup, type: Directory}
      - name: kubelet
        hostPath: {path: /data/kubelet, type: Directory}
      - name: identity
        projected:
          sources:
          - serviceAccountToken: {audience: quorate, path: token}
          - configMap: # the operator makes it, and the first agents wait for that
              name: quorate-agents
              items: [{key: ca.crt, path: ca.crt}]

---
# Source: quorate/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorate
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.1.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.1.0
        app.kubernetes.io/component: operator
    spec:
      serviceAccountName: guard
      priorityClassName: high
      imagePullSecrets:
      - name: registry
      nodeSelector:
        role: infra
      tolerations:
      - key: role
        operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: tmp # the JVM writes here
        emptyDir: {sizeLimit: 64Mi}
      topologySpreadConstraints: # the loss of one node must not take every replica
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
        matchLabelKeys: [pod-template-hash] # those of an upgrade do not count what they replace
      containers:
      - name: operator
        env:
        - name: JAVA_TOOL_OPTIONS # a thread that ran out of memory is missed by nobody but its groups
          value: -XX:MaxRAMPercentage=60 -XX:+UseSerialGC -XX:+UseStringDeduplication -XX:TieredStopAtLevel=1 -XX:+ExitOnOutOfMemoryError
        - name: QUORATE_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: QUORATE_WATCH_NAMESPACES
          value: "shop,bank"
        - name: QUORATE_LEASE_NAME
          value: "lead"
        - name: QUORATE_NODE_DOWN_AFTER
          value: "30s"
        - name: QUORATE_KUBELET_MANAGERS
          value: "kubelite"
        - name: QUORATE_FENCE_SHARE
          value: "50"
        - name: QUORATE_MASS_SILENCE_DELAY
          value: "10s"
        - name: QUORATE_LOG_FORMAT
          value: json
        - name: QUORATE_WEBHOOK_PORT
          value: "10250"
        - name: QUORATE_AGENT_PORT
          value: "8443"
        - name: QUORATE_AGENT_LEAVING
          value: "false"
        - name: QUORATE_AGENT_HOLD
          value: "12s"
        - name: QUORATE_AGENT_HOST
          value: "192.0.2.10"
        ports:
        - {name: http, containerPort: 8080}
        - {name: agents, containerPort: 8443}
        - {name: webhook, containerPort: 10250} # where firewalls of clouds let API servers reach nodes anyway
        lifecycle: {preStop: {sleep: {seconds: 5}}} # until API servers ask another replica
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          periodSeconds: 10
          timeoutSeconds: 3
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 5
          timeoutSeconds: 3
        image: "registry.example.com/quorate:1"
        imagePullPolicy: Always
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 200m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}

---
# Source: quorate/templates/admission-webhook.yaml
# Does what the policy quorate-gate does on newer clusters. While no operator answers, no pod of a group is created.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: quorate-gate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
webhooks:
- name: gate.quorate.io
  clientConfig: # the operator adds the caBundle
    url: https://192.0.2.10:10250/gate
  admissionReviewVersions: [v1]
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3 # an address of a node that was just lost must not keep pods waiting for long
  
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
  objectSelector:
    matchExpressions:
    - {key: quorate.io/group, operator: Exists}
    - {key: quorate.io/group, operator: NotIn, values: [""]}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods]
  matchConditions:
  - name: not-bound
    expression: object.spec.?nodeName.orValue('') == ''

---
# Source: quorate/templates/agent.yaml
# By a volume of this kind a kubelet asks before it starts a pod.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: quorate.io
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
    security.openshift.io/csi-ephemeral-volume-profile: restricted
spec:
  attachRequired: false
  podInfoOnMount: true
  fsGroupPolicy: None
  volumeLifecycleModes: [Ephemeral]

---
# Source: quorate/templates/monitoring.yaml
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: quorate
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
    release: prometheus
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  podMetricsEndpoints:
  - port: http
    interval: 15s
    honorLabels: true # the label namespace is that of the group, not of the operator

---
# Source: quorate/templates/monitoring.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: quorate
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
    release: prometheus
spec:
  # Alerts for Prometheus: the chart makes a PrometheusRule of this file, and Prometheus loads it as it is (rule_files).
  # critical: somebody has to get up. warning: during working hours.
  groups:
  - name: quorate
    rules:
    # The operator that leads tells of the groups. While another one takes over, nobody does, and alerts go on.
    - alert: QuorateGroupStalled
      expr: max by (namespace, group, reason) (quorate_group_problem{condition="Stalled"})
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} needs a person ({{ $labels.reason }})
        description: >-
          The message of Stalled names the commands that help:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#stalled-is-true
  
    # A group that was to be stopped is Ready without a quorum.
    - alert: QuorateGroupWithoutQuorum
      expr: >-
        max by (namespace, group) (quorate_group_problem{condition="Quorate"})
        and on (namespace, group) quorate_group_problem{condition="Ready"}
      for: 3m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} has no quorum
        description: >-
          Too few of its nodes respond. status.owners says which are missing:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#stalled-is-false-and-the-group-is-not-ready
  
    - alert: QuorateGroupNotReady
      expr: >-
        max by (namespace, group) (quorate_group_problem{condition="Ready"})
        unless on (namespace, group) quorate_group_problem{condition=~"Stalled|Quorate"}
      for: 15m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} is not ready
        description: >-
          The message of Ready says what it waits for:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#stalled-is-false-and-the-group-is-not-ready
  
    - alert: QuorateGroupWithoutMargin
      expr: >-
        min by (namespace, group) (quorate_group_spare_owners) == 0
        unless on (namespace, group) quorate_group_problem{condition="Quorate"}
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} stops if one more of its nodes is lost
        description: >-
          A node is missing already. status.owners says which:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#one-more-lost-node-would-stop-a-group
  
    # The other reasons are somebody's wish, or have an alert of their own.
    - alert: QuorateGroupCannotFailOver
      expr: >-
        max by (namespace, group, reason) (quorate_group_problem{condition="ReadyToFailOver",
        reason!~"Paused|NotQuorate|NoMargin"})
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} could not fail over ({{ $labels.reason }})
        description: >-
          It runs, but would not survive the loss of its node. The message of ReadyToFailOver says why:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#a-group-could-not-fail-over
  
    - alert: QuorateFencingMethodNotReady
      expr: max by (method) (quorate_fencing_method_ready) == 0
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: FencingMethod {{ $labels.method }} cannot be used
        description: "It fences no node. What would help: kubectl get fencingmethods -o wide"
        runbook_url: https://example.com/runbook#fencing-fails
  
    # A count that begins with the failure has nothing to increase from. What happened at night is still there at noon.
    - alert: QuorateFenceFailed
      expr: >-
        sum by (method) (increase(quorate_fence_attempts_total{result!="Succeeded"}[12h])) > 0
        or sum by (method) (max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h])
        unless max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h] offset 12h)) > 0
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: FencingMethod {{ $labels.method }} has failed to fence a node within the last 12 hours
        description: "Which node, and why: kubectl get nodefences -o yaml"
        runbook_url: https://example.com/runbook#fencing-fails
  
    - alert: QuorateFailoverLate
      expr: >-
        sum by (namespace, group) (increase(quorate_failovers_late_total[12h])) > 0
        or sum by (namespace, group) (max_over_time(quorate_failovers_late_total[12h])
        unless max_over_time(quorate_failovers_late_total[12h] offset 12h)) > 0
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} took longer to fail over than its objective permits
        description: >-
          status.history says what took how long:
          kubectl get rg -n {{ $labels.namespace }} {{ $labels.group }} -o yaml
        runbook_url: https://example.com/runbook#a-failover-took-too-long
  
    - alert: QuorateNoLeader
      expr: absent(quorate_leader == 1)
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: No operator looks after groups
        description: "What runs goes on, but nothing is started or moved. See kubectl get pods -n quorate-system -l app.kubernetes.io/component=operator"
        runbook_url: https://example.com/runbook#no-operator-leads-or-one-is-blind
  
    # The age begins anew each time that the operator does, which is every few minutes while it hears nothing.
    - alert: QuorateOperatorBlind
      expr: quorate_api_contact_age_seconds > 60
      for: 2m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: Operator {{ or $labels.pod $labels.instance }} has not heard from the API server for {{ $value | humanizeDuration }}
        description: "It cannot lead. See kubectl logs -n {{ $labels.namespace }} {{ $labels.pod }}"
        runbook_url: https://example.com/runbook#no-operator-leads-or-one-is-blind
  

---
# Source: quorate/templates/admission-fences.yaml
# A NodeFence is evidence: the operator asks for it and writes its result; people give their word in their own name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-fences
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [quorate.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [nodefences, nodefences/status]
  matchConditions:
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  variables:
  - name: attested
    expression: has(object.spec.attestation)
  - name: fences
    expression: authorizer.group('quorate.io').resource('nodefences')
  validations:
  - expression: request.?subResource.orValue('') != 'status'
    reason: Forbidden
    message: "status: only the operator writes what came of a fence"
  - expression: request.operation != 'CREATE' || !has(object.status)
    reason: Forbidden
    message: "status: only the operator writes what came of a fence; leave it out"
  - expression: request.operation != 'CREATE' || !variables.attested || object.spec.attestation.by == request.userInfo.username
    reason: Forbidden
    messageExpression: >-
      'spec.attestation.by: must be "' + request.userInfo.username + '", nobody speaks for others; it is "'
      + object.spec.attestation.by + '"'
    message: "spec.attestation.by: must be the name of who creates it"
  - expression: request.operation != 'CREATE' || !variables.attested || variables.fences.check('attest').allowed()
    reason: Forbidden
    message: "spec.attestation: needs the verb attest on nodefences.quorate.io, as ClusterRole quorate-attester has it"
  - expression: request.operation != 'CREATE' || variables.attested || variables.fences.check('fence').allowed()
    reason: Forbidden
    message: "to have a node fenced needs the verb fence on nodefences.quorate.io, as ClusterRole quorate-attester has it"

---
# Source: quorate/templates/admission-gate.yaml
# The gate is put on by the first policy, or by a webhook (admission-webhook.yaml); the others see to it that it was, and that
# the operator alone opens it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-required
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    objectSelector:
      matchExpressions:
      - {key: quorate.io/group, operator: Exists}
      - {key: quorate.io/group, operator: NotIn, values: [""]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  validations:
  - expression: object.spec.?nodeName.orValue('') == ''
    messageExpression: >-
      'spec.nodeName: "' + object.spec.nodeName + '" takes a pod of group "' + object.metadata.labels['quorate.io/group']
      + '" past the gate quorate.io/quorum; leave spec.nodeName out, Quorate picks the node from the group\'s spec.nodes'
    message: "spec.nodeName takes the pod past the gate quorate.io/quorum; leave it out, Quorate picks the node"
  - expression: object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
    messageExpression: >-
      'spec.schedulingGates: a pod of group "' + object.metadata.labels['quorate.io/group']
      + '" needs the gate quorate.io/quorum, and quorate-gate did not put it on;'
      + ' install the chart again, or add the gate to the pod template'
    message: "spec.schedulingGates: a pod labelled quorate.io/group needs the gate quorate.io/quorum; add it to the pod template"

---
# Source: quorate/templates/admission-gate.yaml
# The operator's dry run asks whether the gate is put on. The answer is this refusal: it comes before quotas and webhooks,
# which would refuse the dry run for reasons of their own and leave the question open.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-check
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Ignore # then the dry run itself is the answer
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    objectSelector:
      matchLabels: {quorate.io/group: quorate-gate-check}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  - name: the-probe
    expression: object.metadata.?name.orValue('') == 'quorate-gate-check'
  validations:
  - expression: "!object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')"
    message: "quorate-gate-check: the gate quorate.io/quorum is put on new pods"

---
# Source: quorate/templates/admission-gate.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-opening
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods]
  matchConditions:
  - name: gated
    expression: oldObject.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  validations:
  - expression: object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
    reason: Forbidden
    messageExpression: >-
      'spec.schedulingGates: only the operator removes the gate quorate.io/quorum, when the group may run;'
      + ' see why it waits: kubectl describe rg.quorate.io ' + oldObject.metadata.?labels[?'quorate.io/group'].orValue('')
    message: "spec.schedulingGates: only the operator removes the gate quorate.io/quorum; see the conditions of the pod's ResourceGroup"

---
# Source: quorate/templates/admission-operator.yaml
# The operator's rights are wider than its needs, for RBAC knows neither a dry run nor a label. So whoever takes its place can
# make no pod, exchange no image, and write no ConfigMap but records.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-pods
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [pods]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  validations:
  - expression: request.operation != 'CREATE' || request.?dryRun.orValue(false)
    reason: Forbidden
    message: "Quorate's operator makes no pods, it only rehearses that"
  - expression: >-
      request.operation != 'UPDATE'
      || (object.spec.containers.map(c, c.?image.orValue('')) == oldObject.spec.containers.map(c, c.?image.orValue(''))
      && object.spec.?initContainers.orValue([]).map(c, c.?image.orValue(''))
      == oldObject.spec.?initContainers.orValue([]).map(c, c.?image.orValue('')))
    reason: Forbidden
    message: "spec.containers: Quorate's operator changes no image"

---
# Source: quorate/templates/admission-operator.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-records
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: In
        values: ["shop","bank","quorate-system"]
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [configmaps]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  validations:
  - expression: >-
      'quorate.io/record' in object.metadata.?labels.orValue({})
      && (request.operation == 'CREATE' || 'quorate.io/record' in oldObject.metadata.?labels.orValue({}))
    reason: Forbidden
    message: "metadata.labels: Quorate's operator writes no ConfigMap without quorate.io/record"

---
# Source: quorate/templates/admission-pods.yaml
# What marks a pod as an instance of a group, and holds it until it is proven stopped. A write to pods/status can
# change labels, annotations and finalizers too. A pod that is of no group may be given to one: what runs already is
# adopted that way, and what cannot be blocks its group instead of running beside it. Until the operator holds it, that can
# be taken back.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-group-labels
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    objectSelector:
      matchExpressions:
      - {key: quorate.io/group, operator: Exists}
      - {key: quorate.io/group, operator: NotIn, values: [""]} # the old or the new pod
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods, pods/status]
  matchConditions:
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  validations:
  - expression: >-
      !('quorate.io/group' in oldObject.metadata.?labels.orValue({}))
      || (!('quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([]))
      && !oldObject.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum'))
      || object.metadata.?labels[?'quorate.io/group'] == oldObject.metadata.?labels[?'quorate.io/group']
    reason: Forbidden
    messageExpression: >-
      'metadata.labels: quorate.io/group of an existing pod cannot change from "'
      + oldObject.metadata.?labels[?'quorate.io/group'].orValue('') + '" to "' + object.metadata.?labels[?'quorate.io/group'].orValue('')
      + '", the pod may be running; change the pod template and delete the pod'
    message: "metadata.labels: quorate.io/group of an existing pod cannot change; change the pod template and delete the pod"
  - expression: >-
      !('quorate.io/group' in oldObject.metadata.?labels.orValue({}))
      || (!('quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([]))
      && !oldObject.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum'))
      || object.metadata.?labels[?'quorate.io/resource'] == oldObject.metadata.?labels[?'quorate.io/resource']
    reason: Forbidden
    messageExpression: >-
      'metadata.labels: quorate.io/resource of an existing pod cannot change from "'
      + oldObject.metadata.?labels[?'quorate.io/resource'].orValue('') + '" to "' + object.metadata.?labels[?'quorate.io/resource'].orValue('')
      + '", the pod may be running; change the pod template and delete the pod'
    message: "metadata.labels: quorate.io/resource of an existing pod cannot change; change the pod template and delete the pod"

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-stop-proof
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [pods, pods/status]
  matchConditions:
  - name: has-or-had-the-finalizer
    expression: >-
      'quorate.io/stop-proof' in object.metadata.?finalizers.orValue([])
      || (oldObject != null && 'quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([]))
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  validations:
  - expression: request.operation != 'CREATE'
    message: "metadata.finalizers: a new pod cannot carry quorate.io/stop-proof, the operator puts it on; take it out of the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || 'quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([])
    reason: Forbidden
    message: "metadata.finalizers: only the operator adds quorate.io/stop-proof; take it out of the change"
  - expression: >-
      request.operation != 'UPDATE'
      || 'quorate.io/stop-proof' in object.metadata.?finalizers.orValue([])
    reason: Forbidden
    messageExpression: >-
      'metadata.finalizers: only the operator removes quorate.io/stop-proof, once the pod is proven stopped;'
      + ' see what proof it waits for: status.inDoubt of ResourceGroup '
      + oldObject.metadata.?labels[?'quorate.io/group'].orValue('')
    message: "metadata.finalizers: only the operator removes quorate.io/stop-proof; see status.inDoubt of the pod's ResourceGroup"

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-epoch
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [pods, pods/status]
  matchConditions:
  - name: has-or-had-an-annotation
    expression: >-
      ['quorate.io/epoch', 'quorate.io/group-uid', 'quorate.io/record-uid'].exists(a, a in object.metadata.?annotations.orValue({})
      || (oldObject != null && a in oldObject.metadata.?annotations.orValue({})))
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  validations:
  - expression: request.operation != 'CREATE' || !('quorate.io/epoch' in object.metadata.?annotations.orValue({}))
    message: "metadata.annotations: a new pod cannot carry quorate.io/epoch, the operator puts it on; take it out of the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'quorate.io/epoch'] == oldObject.metadata.?annotations[?'quorate.io/epoch']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator changes quorate.io/epoch, here from "'
      + oldObject.metadata.?annotations[?'quorate.io/epoch'].orValue('') + '" to "'
      + object.metadata.?annotations[?'quorate.io/epoch'].orValue('') + '"; take it out of the change'
    message: "metadata.annotations: only the operator changes quorate.io/epoch; take it out of the change"
  - expression: request.operation != 'CREATE' || !('quorate.io/group-uid' in object.metadata.?annotations.orValue({}))
    message: "metadata.annotations: a new pod cannot carry quorate.io/group-uid, the operator puts it on; take it out of the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'quorate.io/group-uid'] == oldObject.metadata.?annotations[?'quorate.io/group-uid']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator changes quorate.io/group-uid, here from "'
      + oldObject.metadata.?annotations[?'quorate.io/group-uid'].orValue('') + '" to "'
      + object.metadata.?annotations[?'quorate.io/group-uid'].orValue('') + '"; take it out of the change'
    message: "metadata.annotations: only the operator changes quorate.io/group-uid; take it out of the change"
  - expression: request.operation != 'CREATE' || !('quorate.io/record-uid' in object.metadata.?annotations.orValue({}))
    message: "metadata.annotations: a new pod cannot carry quorate.io/record-uid, the operator puts it on; take it out of the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'quorate.io/record-uid'] == oldObject.metadata.?annotations[?'quorate.io/record-uid']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator changes quorate.io/record-uid, here from "'
      + oldObject.metadata.?annotations[?'quorate.io/record-uid'].orValue('') + '" to "'
      + object.metadata.?annotations[?'quorate.io/record-uid'].orValue('') + '"; take it out of the change'
    message: "metadata.annotations: only the operator changes quorate.io/record-uid; take it out of the change"

---
# Source: quorate/templates/admission-pods.yaml
# A Binding writes its labels and annotations over the pod's.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-binding
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods/binding, bindings]
  matchConditions:
  - name: has-metadata
    expression: has(object.metadata.labels) || has(object.metadata.annotations)
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  validations:
  - expression: >-
      !['quorate.io/group', 'quorate.io/resource'].exists(l, l in object.metadata.?labels.orValue({}))
      && !['quorate.io/epoch', 'quorate.io/group-uid', 'quorate.io/record-uid'].exists(a, a in object.metadata.?annotations.orValue({}))
    reason: Forbidden
    message: "metadata: a Binding cannot carry Quorate's labels or annotations, they would replace the pod's; take them out of the Binding"

---
# Source: quorate/templates/admission-pods.yaml
# The pod garbage collector calls a pod Failed because its node is gone or out of service, whatever its containers do.
# Refused, it stops before its delete, and the pod keeps its kubelet's last word.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-last-word
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods/status]
  matchConditions:
  - name: pod-garbage-collector # the second name: a controller manager without credentials for each controller
    expression: >-
      request.userInfo.username in
      ['system:serviceaccount:kube-system:pod-garbage-collector', 'system:kube-controller-manager']
  - name: held
    expression: "'quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([])"
  validations:
  - expression: object.status.?phase == oldObject.status.?phase
    reason: Forbidden
    messageExpression: >-
      'status.phase: stays "' + oldObject.status.?phase.orValue('') + '", not "' + object.status.?phase.orValue('')
      + '", until the kubelet reports or Quorate has other proof that the pod stopped; Quorate then deletes it'
    message: "status.phase: only the kubelet changes it while the pod carries quorate.io/stop-proof; Quorate deletes the pod when it is proven stopped"

---
# Source: quorate/templates/admission-records.yaml
# Records are the source of truth: the operator alone writes them, and epochs only grow.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-records
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: In
        values: ["shop","bank","quorate-system"]
    objectSelector: # the old or the new object has it
      matchExpressions:
      - {key: quorate.io/record, operator: Exists}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
  matchConditions:
  - name: not-the-operator
    expression: >-
      !(request.userInfo.username in
      ["system:serviceaccount:quorate-system:guard","alice@example.com"])
  variables:
  # The second name of each: a controller manager without credentials for each controller.
  - name: namespaceController
    expression: >-
      request.userInfo.username in
      ['system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']
  - name: garbageCollector
    expression: >-
      request.userInfo.username in
      ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:kube-controller-manager']
  validations:
  - expression: request.operation != 'CREATE'
    reason: Forbidden
    message: "metadata.labels: quorate.io/record marks Quorate's own records, only the operator creates them; leave copies of them out, and take the label off what is yours"
  # The garbage collector keeps owner references and its own finalizers; without that, deletions hang.
  - expression: >-
      request.operation != 'UPDATE' || (variables.garbageCollector
      && object.?data == oldObject.?data && object.?binaryData == oldObject.?binaryData
      && object.metadata.?labels == oldObject.metadata.?labels
      && object.metadata.?annotations == oldObject.metadata.?annotations
      && oldObject.metadata.?finalizers.orValue([]).all(f,
      !f.startsWith('quorate.io/') || f in object.metadata.?finalizers.orValue([])))
    reason: Forbidden
    message: "only the operator changes Quorate's records; change the ResourceGroup instead"
  # A record with a finalizer of the operator's outlives this.
  - expression: request.operation != 'DELETE' || variables.namespaceController || variables.garbageCollector
    reason: Forbidden
    message: "only the operator deletes Quorate's records, they say what may still be running; delete the ResourceGroup instead"

---
# Source: quorate/templates/admission-records.yaml
# Holds for the operator too. A rebuilt record (annotation quorate.io/rebuilt changes) may skip epochs, never go back.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-record-epoch
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: In
        values: ["shop","bank","quorate-system"]
    objectSelector:
      matchLabels: {quorate.io/record: group}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [configmaps]
  matchConditions:
  - name: had-an-epoch
    expression: oldObject.?data[?'epoch'].orValue('').matches('^[0-9]{1,18}$')
  - name: not-exempt
    expression: >-
      !(request.userInfo.username in ["alice@example.com"])
  variables:
  - name: old
    expression: int(oldObject.data['epoch'])
  - name: next # -1: no number
    expression: >-
      object.?data[?'epoch'].orValue('').matches('^[0-9]{1,18}$') ? int(object.data['epoch']) : -1
  - name: rebuilt
    expression: >-
      object.metadata.?annotations[?'quorate.io/rebuilt'] != oldObject.metadata.?annotations[?'quorate.io/rebuilt']
  validations:
  - expression: >-
      variables.rebuilt ? variables.next >= variables.old : variables.next in [variables.old, variables.old + 1]
    messageExpression: >-
      'data.epoch: "' + object.?data[?'epoch'].orValue('') + '" after "' + oldObject.data['epoch']
      + '"; an epoch stays or grows by one, and only a rebuilt record may skip some'
    message: "data.epoch: an epoch stays or grows by one, and only a rebuilt record may skip some"

---
# Source: quorate/templates/admission-webhook.yaml
# RBAC knows no fields: whoever takes the operator's place can say whom API servers trust, and no more.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-webhook
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [admissionregistration.k8s.io]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [mutatingwebhookconfigurations]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  variables:
  - name: before
    expression: oldObject.webhooks[0]
  - name: after
    expression: object.webhooks[0]
  validations:
  - expression: >-
      object.webhooks.size() == 1
      && variables.after.clientConfig.?url == variables.before.clientConfig.?url
      && variables.after.clientConfig.?service == variables.before.clientConfig.?service
      && variables.after.?rules == variables.before.?rules
      && variables.after.?matchConditions == variables.before.?matchConditions
      && variables.after.?matchPolicy == variables.before.?matchPolicy
      && variables.after.?namespaceSelector == variables.before.?namespaceSelector
      && variables.after.?objectSelector == variables.before.?objectSelector
      && variables.after.?failurePolicy == variables.before.?failurePolicy
      && variables.after.?reinvocationPolicy == variables.before.?reinvocationPolicy
    reason: Forbidden
    message: "webhooks: Quorate's operator changes nothing but the caBundle"

---
# Source: quorate/templates/admission-fences.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-fences
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-fences
  validationActions: [Deny]

---
# Source: quorate/templates/admission-gate.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-gate-required
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-gate-required
  validationActions: [Deny]

---
# Source: quorate/templates/admission-gate.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-gate-check
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-gate-check
  validationActions: [Deny]

---
# Source: quorate/templates/admission-gate.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-gate-opening
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-gate-opening
  validationActions: [Deny]

---
# Source: quorate/templates/admission-operator.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-operator-pods
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-operator-pods
  validationActions: [Deny]

---
# Source: quorate/templates/admission-operator.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-operator-records
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-operator-records
  validationActions: [Deny]

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-group-labels
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-group-labels
  validationActions: [Deny]

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-stop-proof
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-stop-proof
  validationActions: [Deny]

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-epoch
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-epoch
  validationActions: [Deny]

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-binding
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-binding
  validationActions: [Deny]

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-last-word
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-last-word
  validationActions: [Deny]

---
# Source: quorate/templates/admission-records.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-records
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-records
  validationActions: [Deny]

---
# Source: quorate/templates/admission-records.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-record-epoch
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-record-epoch
  validationActions: [Deny]

---
# Source: quorate/templates/admission-webhook.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-operator-webhook
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
spec:
  policyName: quorate-operator-webhook
  validationActions: [Deny]
---
# Source: quorate/templates/upgrade.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-apply-crds
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    helm.sh/hook-weight: "-1"

---
# Source: quorate/templates/upgrade.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-apply-crds
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    helm.sh/hook-weight: "-1"
rules:
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: ["fencingmethods.quorate.io","nodefences.quorate.io","relocations.quorate.io","resourcegroups.quorate.io"]
  verbs: [get, create, patch]

---
# Source: quorate/templates/upgrade.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-apply-crds
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    helm.sh/hook-weight: "-1"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-apply-crds}
subjects:
- {kind: ServiceAccount, name: quorate-apply-crds, namespace: quorate-system}

---
# Source: quorate/templates/tests/check-install.yaml
# helm test: whether an operator leads, and new pods of groups are put behind the gate.
apiVersion: v1
kind: Pod
metadata:
  name: quorate-check-install
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
    sidecar.istio.io/inject: "false"
    linkerd.io/inject: disabled
  annotations:
    sidecar.istio.io/inject: "false"
    linkerd.io/inject: disabled
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  restartPolicy: Never
  serviceAccountName: guard
  priorityClassName: high
  imagePullSecrets:
  - name: registry
  nodeSelector:
    role: infra
  tolerations:
  - key: role
    operator: Exists
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile: {type: RuntimeDefault}
  volumes:
  - name: tmp # the JVM writes here
    emptyDir: {sizeLimit: 64Mi}
  containers:
  - name: check
    args:
    - check-install
    - --operator-namespace=quorate-system
    - --lease=lead
    - --namespaces=shop,bank
    image: "registry.example.com/quorate:1"
    imagePullPolicy: Always
    resources:
      limits:
        memory: 1Gi
      requests:
        cpu: 200m
        memory: 256Mi
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    volumeMounts:
    - {name: tmp, mountPath: /tmp}

---
# Source: quorate/templates/uninstall.yaml
# Before anything is taken away: refuses while groups are left, whose pods could not come to an end any more.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-check-uninstall
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 120
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.1.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.1.0
        sidecar.istio.io/inject: "false"
        linkerd.io/inject: disabled
      annotations:
        sidecar.istio.io/inject: "false"
        linkerd.io/inject: disabled
    spec:
      restartPolicy: Never
      serviceAccountName: guard
      priorityClassName: high
      imagePullSecrets:
      - name: registry
      nodeSelector:
        role: infra
      tolerations:
      - key: role
        operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: tmp # the JVM writes here
        emptyDir: {sizeLimit: 64Mi}
      containers:
      - name: check
        args:
        - check-uninstall
        - --namespaces=shop,bank
        image: "registry.example.com/quorate:1"
        imagePullPolicy: Always
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 200m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}

---
# Source: quorate/templates/upgrade.yaml
# This version's CRDs, before anything else is changed. The Job runs the new image: if that cannot be pulled, the upgrade
# ends here, and the old version goes on. Its rights come before it, and go with it.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-apply-crds
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.1.0
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 900 # longer than Helm waits: the pod tells why it has not started
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.1.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.1.0
        sidecar.istio.io/inject: "false"
        linkerd.io/inject: disabled
      annotations:
        sidecar.istio.io/inject: "false"
        linkerd.io/inject: disabled
    spec:
      restartPolicy: Never
      serviceAccountName: quorate-apply-crds
      imagePullSecrets:
      - name: registry
      nodeSelector:
        role: infra
      tolerations:
      - key: role
        operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: tmp # the JVM writes here
        emptyDir: {sizeLimit: 64Mi}
      containers:
      - name: apply
        args: [apply-crds]
        image: "registry.example.com/quorate:1"
        imagePullPolicy: Always
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 200m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}

