---
# Source: quorate/templates/network.yaml
# Allows ingress only to the ports that the operator serves, also in a namespace that denies ingress by default.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  policyTypes: [Ingress]
  ingress:
  - ports: [{protocol: TCP, port: 10250}]
    from:
    - ipBlock:
        cidr: 192.0.2.128/25
  - ports: [{protocol: TCP, port: 8080}]
    from:
    - namespaceSelector:
        matchLabels:
          team: monitoring
  - ports: [{protocol: TCP, port: 8443}]
    from:
    - ipBlock:
        cidr: 192.0.2.0/25

---
# Source: quorate/templates/critical-pods.yaml
# Some clusters, such as GKE, admit critical pods only in namespaces that have a quota for them. This quota sets no real limit.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: quorate-critical-pods
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  hard: {pods: 1G}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: ["system-node-critical"]}

---
# Source: quorate/templates/agent.yaml
# This account has no permissions. The agents get everything that they need from the operator.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-agent
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0

---
# Source: quorate/templates/serving.yaml
# Holds the certificate authority that signs the operator's serving certificates, and the secret from which the HMAC keys of
# groups are derived. The operator generates the contents.
apiVersion: v1
kind: Secret
metadata:
  name: quorate-webhook
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0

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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
          "id": 1, "type": "row", "title": "Health",
          "gridPos": {"x": 0, "y": 0, "w": 24, "h": 1}
        },
        {
          "id": 2, "type": "stat", "title": "Operator leaders",
          "description": "Exactly one replica should be the leader. The others are on standby.",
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
          "id": 4, "type": "table", "title": "Conditions that indicate a problem",
          "description": "kubectl describe rg -n NAMESPACE GROUP shows the cause and the remedy.",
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
          "id": 5, "type": "table", "title": "Groups with a missing node",
          "description": "The number of additional nodes that each group can lose and still have quorum.",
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
          "description": "kubectl get fencingmethods -o wide shows the cause and the remedy.",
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
          "id": 8, "type": "bargauge", "title": "Average failover duration by phase",
          "description": "Measured since the operator pods started.",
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
          "id": 10, "type": "timeseries", "title": "Fencing attempts",
          "gridPos": {"x": 16, "y": 10, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{method}}: {{result}}",
            "expr": "sum by (method, result) (quorate_fence_attempts_total)"
          }],
          "fieldConfig": {"defaults": {"decimals": 0, "min": 0}, "overrides": []}
        },
        {
          "id": 16, "type": "table", "title": "Where each group runs",
          "gridPos": {"x": 0, "y": 17, "w": 12, "h": 8},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "format": "table", "instant": true,
            "expr": "max by (namespace, group, node) (quorate_group_active_node)"
          }],
          "transformations": [
            {"id": "organize", "options": {"excludeByName": {"Time": true, "Value": true}}}
          ]
        },
        {
          "id": 17, "type": "timeseries", "title": "Failovers by group",
          "gridPos": {"x": 12, "y": 17, "w": 12, "h": 8},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{namespace}}/{{group}}",
            "expr": "sum by (namespace, group) (quorate_group_failovers_total)"
          }],
          "fieldConfig": {"defaults": {"decimals": 0, "min": 0}, "overrides": []}
        },
        {
          "id": 11, "type": "row", "title": "Operator resource usage",
          "gridPos": {"x": 0, "y": 25, "w": 24, "h": 1}
        },
        {
          "id": 12, "type": "timeseries", "title": "Requests to the API server",
          "gridPos": {"x": 0, "y": 26, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{method}} {{resource}}",
            "expr": "sum by (method, resource) (rate(quorate_api_requests_total[$__rate_interval]))"
          }],
          "fieldConfig": {"defaults": {"unit": "reqps", "min": 0, "custom": {"stacking": {"mode": "normal"}}}, "overrides": []}
        },
        {
          "id": 13, "type": "timeseries", "title": "Failed requests to the API server",
          "description": "404 and 409 are part of normal operation. 403 indicates a missing permission, and 429 and 5xx an overloaded API server.",
          "gridPos": {"x": 6, "y": 26, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{
            "refId": "A", "legendFormat": "{{code}}",
            "expr": "sum by (code) (rate(quorate_api_requests_total{code!~\"[123]..\"}[$__rate_interval]))"
          }],
          "fieldConfig": {"defaults": {"unit": "reqps", "min": 0}, "overrides": []}
        },
        {
          "id": 14, "type": "timeseries", "title": "Slowest recent plan",
          "gridPos": {"x": 12, "y": 26, "w": 6, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "legendFormat": "{{pod}}", "expr": "quorate_plan_seconds_max"}],
          "fieldConfig": {"defaults": {"unit": "s", "min": 0}, "overrides": []}
        },
        {
          "id": 15, "type": "timeseries", "title": "Memory",
          "gridPos": {"x": 18, "y": 26, "w": 6, "h": 7},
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
rules:
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  resourceNames: [quorate-gate]
  verbs: [get, update]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [quorate-drain]
  verbs: [get, update]

---
# Source: quorate/templates/agent.yaml
# Lets the operator authenticate the agents' tokens, annotate the CSIDriver, and detach the volumes of a self-fenced pod.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-agents
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [persistentvolumes] # to find out which nodes can reach a group's volumes
  verbs: [get]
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

---
# Source: quorate/templates/rbac.yaml
# Aggregates the permissions for the remediation objects of other operators. Add the label quorate.io/remediation: "true" to a
# ClusterRole that allows get, list, watch, create and delete on the remediation kind, and get on its template kind. Without list
# and watch, groups cannot leave a node before another operator reboots it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-remediation
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {quorate.io/remediation: "true"} # no rules field: Kubernetes manages it, and an upgrade would cause a conflict

---
# Source: quorate/templates/rbac.yaml
# Aggregates the permissions for additional kinds that groups reference in spec.resources[].ref. Add the label
# quorate.io/watched: "true" to a ClusterRole that allows get on the kind.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-watched
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {quorate.io/watched: "true"}

---
# Source: quorate/templates/rbac.yaml
# Bind this role to users who may confirm that a node is off (kubectl quorate confirm-stopped) or fence a node manually.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-attester
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
# Whoever has the built-in role view, edit or admin can run kubectl quorate status, explain, history and dashboard.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-viewer
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [quorate.io]
  resources: [resourcegroups, relocations]
  verbs: [get, list, watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases] # shows whether the operator is running, and its version
  resourceNames: ["lead"]
  verbs: [get]

---
# Source: quorate/templates/rbac.yaml
# Bind this role, for the whole cluster, to users who may run kubectl quorate simulate. It can read all pods and ConfigMaps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-simulator
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
  resources: [volumeattachments]
  verbs: [list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: ["lead"]
  verbs: [get]

---
# Source: quorate/templates/rbac.yaml
# Bind this role, in their namespaces, to users who may view groups and move them with a Relocation.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-relocator
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
rules:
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
  resources: [services, persistentvolumeclaims] # objects that a group references; for other kinds, see quorate-watched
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
rules:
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
  resources: [services, persistentvolumeclaims] # objects that a group references; for other kinds, see quorate-watched
  verbs: [get]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]

---
# Source: quorate/templates/rbac.yaml
# To read the nodes' heartbeats.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-heartbeats
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch]

---
# Source: quorate/templates/rbac.yaml
# Events about cluster-scoped objects are stored in the default namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-events
  namespace: default
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
rules:
- apiGroups: [""]
  resources: [events]
  verbs: [create]

---
# Source: quorate/templates/rbac.yaml
# For leader election, node and cluster records, and fencing Jobs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-own
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
# Source: quorate/templates/serving.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-webhook
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-webhook}
subjects:
- kind: ServiceAccount
  name: guard
  namespace: quorate-system

---
# Source: quorate/templates/agent.yaml
# The agent on each node lets a group's pods run only while a majority of the group's nodes vote for that node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: quorate-agent
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: agent}
  updateStrategy:
    rollingUpdate: {maxSurge: 10%, maxUnavailable: 0} # the new agent takes over before the old one exits
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.2.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.2.0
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
        kubernetes.io/os: linux
        role: storage
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: disk
                operator: Exists
      tolerations:
      - key: storage
        operator: Exists
      imagePullSecrets:
      - name: registry
      securityContext:
        runAsUser: 0 # to write to cgroups and to the kubelet's directory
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
        - -XX:-AOTAdapterCaching # cached machine code may not suit the processor of this node
        - -XX:ArchiveRelocationMode=0 # maps the AOT cache as shared memory instead of copying it
        - -XX:+UseSerialGC
        - -XX:+ExitOnOutOfMemoryError
        - -XX:-UsePerfData # the root file system is read-only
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
          value: "7500"
        - name: QUORATE_INTERFACE
          value: "eth1"
        - name: QUORATE_OPERATOR
          value: https://192.0.2.10:8443/agents
        - name: QUORATE_KUBELET_FOLDER
          value: /data/kubelet
        - name: QUORATE_CONTROL_GROUPS
          value: /host/cgroup
        - name: QUORATE_LOG_FORMAT
          value: json
        - name: QUORATE_LOG_LEVEL
          value: warn
        - name: MALLOC_ARENA_MAX # glibc would otherwise create a malloc arena per thread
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
        # HostToContainer: otherwise the volumes of other pods would stay mounted in here after the kubelet has unmounted them.
        - {name: kubelet-pods, mountPath: /data/kubelet/pods, mountPropagation: HostToContainer}
        - {name: csi-socket, mountPath: /data/kubelet/plugins/quorate.io}
        - {name: plugins-registry, mountPath: /data/kubelet/plugins_registry}
        - {name: pod-resources, mountPath: /data/kubelet/pod-resources, readOnly: true}
        - {name: permits, mountPath: /run/quorate}
        - {name: control-groups, mountPath: /host/cgroup}
      - name: guard # freezes the cgroups of pods whose permit has expired, even if the agent hangs or crashes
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
        - -XX:-AOTAdapterCaching # cached machine code may not suit the processor of this node
        - -XX:ArchiveRelocationMode=0 # maps the AOT cache as shared memory instead of copying it
        - -XX:+UseSerialGC
        - -XX:+ExitOnOutOfMemoryError
        - -XX:-UsePerfData # the root file system is read-only
        - -Xint # the guard does too little work to need the JIT compiler
        - -XX:StringTableSize=512
        - -Xms1m
        - -Xmn512k
        - -Xmx4m
        - -cp
        - /quorate/quorate-guard.jar
        - io.quorate.agent.Guard
        args: [/run/quorate, /host/cgroup]
        env:
        - name: QUORATE_LOG_LEVEL
          value: warn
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
      - name: home # the node's votes must survive a reboot
        hostPath: {path: /data/quorate, type: DirectoryOrCreate}
      - name: permits
        hostPath: {path: /run/quorate, type: DirectoryOrCreate}
      - name: control-groups
        hostPath: {path: /sys/fs/cgroup, type: Directory}
      - name: kubelet-pods # the agent writes the epoch file into the volume of each pod that it admits
        hostPath: {path: /data/kubelet/pods, type: Directory}
      - name: csi-socket
        hostPath: {path: /data/kubelet/plugins/quorate.io, type: DirectoryOrCreate}
      - name: plugins-registry
        hostPath: {path: /data/kubelet/plugins_registry, type: Directory}
      - name: pod-resources # the agent connects to this socket to learn whether the kubelet is running
        hostPath: {path: /data/kubelet/pod-resources, type: Directory}
      - name: identity
        projected:
          sources:
          - serviceAccountToken: {audience: quorate, path: token}
          - configMap: # created by the operator; the first agents wait until it exists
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.2.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.2.0
        app.kubernetes.io/component: operator
    spec:
      serviceAccountName: guard
      priorityClassName: high
      imagePullSecrets:
      - name: registry
      nodeSelector:
        role: infra
      affinity: # not a node selector for Linux, which would also exclude nodes without the label
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/os, operator: NotIn, values: [windows]}]
      tolerations:
      - key: role
        operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: tmp # the JVM needs a writable /tmp
        emptyDir: {sizeLimit: 64Mi}
      topologySpreadConstraints: # the loss of one node must not take down every replica
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
        matchLabelKeys: [pod-template-hash] # during an upgrade, ignore the pods that are being replaced
      containers:
      - name: operator
        env:
        - name: JAVA_TOOL_OPTIONS # exit when out of memory: otherwise a thread could die and leave its groups unmanaged
          value: >-
            -XX:+ExitOnOutOfMemoryError -XX:MaxRAMPercentage=60 -XX:+UseSerialGC -XX:TieredStopAtLevel=1
            -XX:MaxNewSize=20m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=20 -XX:-ShrinkHeapInSteps
            -Dio.netty.allocator.numDirectArenas=1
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
        - name: QUORATE_EXCLUSIVE_DRIVERS
          value: "disk.example.com"
        - name: QUORATE_MASS_SILENCE_DELAY
          value: "10s"
        - name: QUORATE_LOG_FORMAT
          value: json
        - name: QUORATE_LOG_LEVEL
          value: debug
        - name: QUORATE_WEBHOOK_PORT
          value: "10250"
        - name: QUORATE_WEBHOOKS
          value: gate,drain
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
        - {name: webhook, containerPort: 10250} # cloud firewalls already let API servers reach this port on the nodes
        # Meanwhile a leader moves the groups of a drained node, and the API servers switch to another replica's webhook.
        lifecycle: {preStop: {sleep: {seconds: 5}}}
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
# Replaces the policy quorate-gate before Kubernetes 1.36. While no operator responds, the pods of groups cannot be created.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: quorate-gate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
webhooks:
- name: gate.quorate.io
  clientConfig: # the operator adds the caBundle
    url: https://192.0.2.10:10250/gate
  admissionReviewVersions: [v1]
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3 # short, because the Service can still point to a replica on a node that was just lost
  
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
    expression: object.spec.?nodeName.orValue('') == '' || 'quorate.io/epoch' in object.metadata.?annotations.orValue({})

---
# Source: quorate/templates/admission-webhook.yaml
# Makes a drain wait until another owner can take over. An Eviction has no labels, so the operator is asked about every pod.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: quorate-drain
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
webhooks:
- name: drain.quorate.io
  clientConfig: # the operator adds the caBundle
    url: https://192.0.2.10:10250/drain
  admissionReviewVersions: [v1]
  failurePolicy: Ignore # evictions never depend on the operator
  sideEffects: None
  timeoutSeconds: 3
  
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods/eviction]

---
# Source: quorate/templates/agent.yaml
# The agent is a CSI driver. The kubelet must mount the agent's inline volume before it starts a group's pod.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: quorate.io
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
    release: prometheus
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  podMetricsEndpoints:
  - port: http
    interval: 15s
    honorLabels: true # keeps the namespace label of a group's metrics, instead of the operator's namespace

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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
    release: prometheus
spec:
  # Prometheus alerting rules. The chart turns this file into a PrometheusRule; Prometheus can also load it directly (rule_files).
  # A critical alert should page the on-call engineer. A warning can wait for working hours.
  groups:
  - name: quorate
    rules:
    # Only the leader reports group metrics. keep_firing_for keeps alerts active while the leader changes.
    - alert: QuorateGroupStalled
      expr: max by (namespace, group, reason) (quorate_group_problem{condition="Stalled"})
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} needs manual intervention ({{ $labels.reason }})
        description: >-
          The message of the Stalled condition includes the commands to run:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#stalled-is-true
  
    # Also covers a group whose status cannot be written, and so does not show the failure.
    - alert: QuorateGroupNotReconciled
      expr: >-
        max by (namespace, group) (quorate_group_reconcile_failing)
        unless on (namespace, group) quorate_group_problem{condition="Stalled"}
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: Quorate cannot reconcile group {{ $labels.namespace }}/{{ $labels.group }}
        description: "The group's status may be out of date, and it may not fail over. The leader's log has the error."
        runbook_url: https://example.com/runbook#a-group-is-not-reconciled
  
    - alert: QuorateGroupLacksOwners
      expr: max by (namespace, group) (quorate_group_problem{condition="OwnersSelected"})
      for: 30m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} cannot replace an owner
        description: >-
          The condition OwnersSelected says what is missing:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#a-group-lacks-owners
  
    - alert: QuoratePodHeld
      expr: max by (namespace, group) (quorate_group_held_pods)
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: A pod with the label of group {{ $labels.namespace }}/{{ $labels.group }} never starts
        description: >-
          status.heldPods names the pod and the remedy:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#a-pod-stays-at-the-scheduling-gate
  
    - alert: QuorateGroupFailedOver
      expr: >-
        sum by (namespace, group) (increase(quorate_group_failovers_total[12h])) > 0
        or sum by (namespace, group) (max_over_time(quorate_group_failovers_total[12h])
        unless max_over_time(quorate_group_failovers_total[12h] offset 12h)) > 0
      for: 1m
      labels: {severity: info}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} has failed over within the last 12 hours
        description: >-
          status.history shows from which node, and why:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#a-group-has-failed-over
  
    # A group that is stopped on request is Ready even without quorum, and does not alert.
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
          Too few of the group's nodes are online. status.owners shows which ones are missing:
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
          The message of the Ready condition shows what the group is waiting for:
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
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} will lose quorum if one more of its nodes is lost
        description: >-
          One of the group's nodes is already missing. status.owners shows which one:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#one-more-lost-node-would-stop-a-group
  
    # The excluded reasons are intentional or have their own alert.
    - alert: QuorateGroupCannotFailOver
      expr: >-
        max by (namespace, group, reason) (quorate_group_problem{condition="ReadyToFailOver",
        reason!~"Paused|NotQuorate|NoMargin"})
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} is not ready to fail over ({{ $labels.reason }})
        description: >-
          The group is running, but would not survive the loss of its node. The ReadyToFailOver condition shows why:
          kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
        runbook_url: https://example.com/runbook#a-group-could-not-fail-over
  
    - alert: QuorateFencingMethodNotReady
      expr: max by (method) (quorate_fencing_method_ready) == 0
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: FencingMethod {{ $labels.method }} cannot be used
        description: "Quorate cannot fence nodes with this method. To see the cause and the remedy: kubectl get fencingmethods -o wide"
        runbook_url: https://example.com/runbook#fencing-fails
  
    # increase() misses a series that is created by the first failure, so the second term finds new series. The 12-hour range
    # keeps a failure from the night visible during the day.
    - alert: QuorateFenceFailed
      expr: >-
        sum by (method) (increase(quorate_fence_attempts_total{result!="Succeeded"}[12h])) > 0
        or sum by (method) (max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h])
        unless max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h] offset 12h)) > 0
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: FencingMethod {{ $labels.method }} has failed to fence a node within the last 12 hours
        description: "To see the node and the cause: kubectl get nodefences -o yaml"
        runbook_url: https://example.com/runbook#fencing-fails
  
    - alert: QuorateFailoverLate
      expr: >-
        sum by (namespace, group) (increase(quorate_failovers_late_total[12h])) > 0
        or sum by (namespace, group) (max_over_time(quorate_failovers_late_total[12h])
        unless max_over_time(quorate_failovers_late_total[12h] offset 12h)) > 0
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: Group {{ $labels.namespace }}/{{ $labels.group }} took longer to fail over than its recovery objective
        description: >-
          status.history shows the duration of each phase:
          kubectl get rg -n {{ $labels.namespace }} {{ $labels.group }} -o yaml
        runbook_url: https://example.com/runbook#a-failover-took-too-long
  
    - alert: QuorateNoLeader
      expr: absent(quorate_leader == 1)
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: No Quorate operator is the leader
        description: "Running pods keep running, but no group is started or moved. Check the operator: kubectl get pods -n quorate-system -l app.kubernetes.io/component=operator"
        runbook_url: https://example.com/runbook#no-operator-is-leader-or-an-operator-cannot-reach-the-api-server
  
    # The age resets when the operator restarts, which happens every few minutes while it cannot reach the API server.
    - alert: QuorateOperatorBlind
      expr: quorate_api_contact_age_seconds > 60
      for: 2m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: Operator {{ or $labels.pod $labels.instance }} has had no response from the API server for {{ $value | humanizeDuration }}
        description: "This replica cannot be the leader. Check its log: kubectl logs -n {{ $labels.namespace }} {{ $labels.pod }}"
        runbook_url: https://example.com/runbook#no-operator-is-leader-or-an-operator-cannot-reach-the-api-server
  

---
# Source: quorate/templates/admission-agent-volume.yaml
# Any pod may request inline CSI volumes, and each one is a call that waits in the agent. This policy applies in all namespaces,
# regardless of watchNamespaces, because all pods of a node share its agent.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-agent-volume
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  variables:
  - name: volumes
    expression: object.spec.?volumes.orValue([]).filter(v, v.?csi.?driver.orValue('') == 'quorate.io').size()
  validations:
  - expression: variables.volumes == 0 || object.metadata.?labels[?'quorate.io/group'].orValue('') != ''
    reason: Forbidden
    message: "spec.volumes: only a pod with the label quorate.io/group may use the CSI driver quorate.io; remove the volume"
  - expression: variables.volumes <= 1
    reason: Forbidden
    message: "spec.volumes: a pod may have only one volume of the CSI driver quorate.io; remove yours, because Quorate adds it"

---
# Source: quorate/templates/admission-fences.yaml
# A NodeFence is evidence, so only the operator may write its status, and users may attest only under their own name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-fences
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    message: "status: only the operator may write the status of a NodeFence"
  - expression: request.operation != 'CREATE' || !has(object.status)
    reason: Forbidden
    message: "status: only the operator may set the status of a NodeFence; remove it from the manifest"
  - expression: request.operation != 'CREATE' || !variables.attested || object.spec.attestation.by == request.userInfo.username
    reason: Forbidden
    messageExpression: >-
      'spec.attestation.by: must be your own user name "' + request.userInfo.username + '", but is "'
      + object.spec.attestation.by + '"'
    message: "spec.attestation.by: must be the name of the user who creates the NodeFence"
  - expression: request.operation != 'CREATE' || !variables.attested || variables.fences.check('attest').allowed()
    reason: Forbidden
    message: "spec.attestation: requires the verb attest on nodefences.quorate.io, which the ClusterRole quorate-attester grants"
  - expression: request.operation != 'CREATE' || variables.attested || variables.fences.check('fence').allowed()
    reason: Forbidden
    message: "fencing a node requires the verb fence on nodefences.quorate.io, which the ClusterRole quorate-attester grants"

---
# Source: quorate/templates/admission-gate.yaml
# The first policy, or the webhook in admission-webhook.yaml, adds the scheduling gate to the pods of groups. The other policies
# verify that the gate was added, and that only the operator removes it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-required
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
      'spec.nodeName: "' + object.spec.nodeName + '" would let a pod of group "' + object.metadata.labels['quorate.io/group']
      + '" bypass the scheduling gate quorate.io/quorum; remove spec.nodeName, because Quorate chooses the node from the group\'s spec.nodes'
    message: "spec.nodeName would let the pod bypass the scheduling gate quorate.io/quorum; remove it, because Quorate chooses the node"
  - expression: object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
    messageExpression: >-
      'spec.schedulingGates: a pod of group "' + object.metadata.labels['quorate.io/group']
      + '" requires the scheduling gate quorate.io/quorum, but quorate-gate did not add it;'
      + ' reinstall the chart, or add the gate to the pod template'
    message: "spec.schedulingGates: a pod with the label quorate.io/group requires the scheduling gate quorate.io/quorum; add it to the pod template"

---
# Source: quorate/templates/admission-gate.yaml
# The operator creates a pod as a dry run to check that the gate is added. This policy confirms the gate by denying that pod. It
# runs before quotas and validating webhooks, which could reject the dry run for unrelated reasons. The operator matches the
# message text (see GateCheck), so the text must not change.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-check
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Ignore # if the policy fails, the operator checks the dry run's result instead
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
      'spec.schedulingGates: only the operator may remove the gate quorate.io/quorum, and does so when the group may run;'
      + ' to see why the pod is waiting, run kubectl describe rg.quorate.io ' + oldObject.metadata.?labels[?'quorate.io/group'].orValue('')
    message: "spec.schedulingGates: only the operator may remove the gate quorate.io/quorum; see the conditions of the pod's ResourceGroup"

---
# Source: quorate/templates/admission-groups.yaml
# Only warns: a group of two nodes is valid, but with the defaults it is down more often than a single node.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-two-nodes
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [quorate.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [resourcegroups]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  validations:
  - expression: >-
      !has(object.spec.nodes) || size(object.spec.nodes) + size(object.spec.?quorum.?voters.orValue([])) != 2
      || object.spec.?quorum.?rule.orValue('Majority') != 'Majority' || object.spec.?quorum.?witness.orValue('None') != 'None'
      || object.spec.?quorum.?onLoss.orValue('Suspend') != 'Suspend'
    message: >-
      spec.nodes: a group of two nodes stops when either of them is lost; add a third node to spec.nodes or spec.quorum.voters,
      or set spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne

---
# Source: quorate/templates/admission-jobs.yaml
# The operator creates Jobs in a namespace that allows privileged pods. These policies keep a compromised operator from getting
# root on the nodes that way: a Job with access to the host must equal a PodTemplate, which the operator cannot write.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-jobs
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: "quorate-system"}
    resourceRules:
    - apiGroups: [batch]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [jobs]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  validations:
  - expression: object.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'quorate'
    reason: Forbidden
    message: "metadata.labels: the Quorate operator may create only Jobs with the label app.kubernetes.io/managed-by=quorate"

---
# Source: quorate/templates/admission-jobs.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-fencing-jobs
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: v1, kind: PodTemplate}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: "quorate-system"}
    resourceRules:
    - apiGroups: [batch]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [jobs]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  variables:
  - name: pod
    expression: dyn(object.spec.template.spec)
  - name: annotations
    expression: object.spec.template.?metadata.?annotations.orValue({})
  - name: containers
    expression: variables.pod.?initContainers.orValue([]) + variables.pod.containers
  - name: template
    expression: dyn(params.template.spec)
  - name: templateContainers
    expression: variables.template.?initContainers.orValue([]) + variables.template.containers
  - name: unprivileged # lists what is allowed, so that fields of later Kubernetes versions are not allowed by accident
    expression: >-
      !variables.pod.?hostNetwork.orValue(false) && !variables.pod.?hostPID.orValue(false) && !variables.pod.?hostIPC.orValue(false)
      && !has(variables.pod.resourceClaims) && !has(variables.pod.runtimeClassName)
      && variables.pod.?serviceAccountName.orValue('default') in ['default', 'guard']
      && variables.annotations.all(key, !key.contains('apparmor'))
      && variables.pod.?volumes.orValue([]).all(volume, volume.all(field,
        field in ['name', 'configMap', 'secret', 'projected', 'downwardAPI', 'emptyDir', 'image', 'persistentVolumeClaim']))
      && variables.containers.all(c, c.?ports.orValue([]).all(port, !has(port.hostPort)))
      && (variables.containers + [variables.pod]).filter(owner, has(owner.securityContext)).all(owner, owner.securityContext.all(field,
        field in ['runAsUser', 'runAsGroup', 'runAsNonRoot', 'fsGroup', 'fsGroupChangePolicy', 'supplementalGroups',
          'readOnlyRootFilesystem', 'allowPrivilegeEscalation', 'seccompProfile']
        || field == 'privileged' && !owner.securityContext.privileged
        || field == 'capabilities' && !has(owner.securityContext.capabilities.add)))
  - name: samePod # the operator sets the restart policy, and keeps the Job off lost nodes
    expression: >-
      variables.annotations == params.template.?metadata.?annotations.orValue({})
      && variables.template.all(field, field in variables.pod)
      && variables.pod.all(field, field in ['restartPolicy', 'affinity', 'containers', 'initContainers']
        || field in variables.template && variables.pod[field] == variables.template[field])
  - name: added
    expression: "['QUORATE_NODE', 'QUORATE_BOOT_ID', 'QUORATE_NODE_ADDRESS', 'QUORATE_PROVIDER_ID']"
  - name: sameContainers # the operator adds four variables, whose values must be safe in a shell command
    expression: >-
      variables.containers.map(c, c.name) == variables.templateContainers.map(t, t.name)
      && variables.containers.all(c, variables.templateContainers.exists(t, t.name == c.name
        && t.all(field, field in c) && c.all(field, field == 'env' || field in t && c[field] == t[field])
        && c.?env.orValue([]).filter(e, !(e.name in variables.added)) == t.?env.orValue([]).filter(e, !(e.name in variables.added))
        && c.?env.orValue([]).all(e, e in t.?env.orValue([])
          || !has(e.valueFrom) && e.?value.orValue('').matches('^[-A-Za-z0-9_.:/@=+,()]*$'))))
  validations:
  - expression: variables.unprivileged || variables.samePod && variables.sameContainers
    reason: Forbidden
    message: >-
      spec.template: a fencing Job with access to the host or with its own service account must equal its PodTemplate; if the
      namespace has several PodTemplates, add the name of this one to the chart value fencing.podTemplates

---
# Source: quorate/templates/admission-operator.yaml
# RBAC cannot limit a permission to dry runs or to labeled objects, so the operator has more permissions than it needs. These
# policies keep a compromised operator from creating pods, changing images, or writing ConfigMaps other than its records.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-pods
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
  variables:
  - name: opensGate
    expression: >-
      request.operation == 'UPDATE'
      && oldObject.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
      && !object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
  - name: terms
    expression: object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])
  validations:
  - expression: request.operation != 'CREATE' || request.?dryRun.orValue(false)
    reason: Forbidden
    message: "the Quorate operator may create pods only as a dry run"
  - expression: >-
      request.operation != 'UPDATE'
      || (object.spec.containers.map(c, c.?image.orValue('')) == oldObject.spec.containers.map(c, c.?image.orValue(''))
      && object.spec.?initContainers.orValue([]).map(c, c.?image.orValue(''))
      == oldObject.spec.?initContainers.orValue([]).map(c, c.?image.orValue('')))
    reason: Forbidden
    message: "spec.containers: the Quorate operator may not change images"
  # Validation runs after all mutations, so these two catch a third-party rule that alters the update that opens the gate.
  - expression: >-
      !variables.opensGate || (variables.terms.size() > 0
      && variables.terms.all(t, t.?matchFields.orValue([]).exists(f, f.key == 'metadata.name' && f.operator == 'In')))
    reason: Forbidden
    message: "spec.affinity.nodeAffinity: the pod would lose its scheduling gate without being pinned to a node, because a mutating policy or webhook rewrites nodeAffinity when a pod is updated; limit it to CREATE"
  - expression: >-
      !variables.opensGate || ('quorate.io/stop-proof' in object.metadata.?finalizers.orValue([])
      && ['quorate.io/epoch', 'quorate.io/group-uid'].all(a, a in object.metadata.?annotations.orValue({})))
    reason: Forbidden
    message: "metadata: the pod would lose its scheduling gate without Quorate's finalizer and annotations, because a mutating policy or webhook removes them when a pod is updated; make it keep those of quorate.io"

---
# Source: quorate/templates/admission-operator.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-records
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  validations:
  - expression: request.operation != 'DELETE'
    reason: Forbidden
    message: "the Quorate operator may not delete ConfigMaps"
  - expression: >-
      request.operation == 'DELETE' || ('quorate.io/record' in object.metadata.?labels.orValue({})
      && (request.operation == 'CREATE' || 'quorate.io/record' in oldObject.metadata.?labels.orValue({})))
    reason: Forbidden
    message: "metadata.labels: the Quorate operator may write only ConfigMaps with the label quorate.io/record"

---
# Source: quorate/templates/admission-pods.yaml
# These policies protect the labels, annotations and finalizer that tie a pod to its group until it is proven stopped. They also
# match pods/status, because a status update can change metadata. Adding the group label to a pod without one is allowed: that
# is how a running pod is adopted, and a pod that cannot be adopted blocks its group instead of running alongside it. The label
# can be removed again until the operator has added its finalizer.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-group-labels
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: ["shop","bank"]}
    objectSelector:
      matchExpressions:
      - {key: quorate.io/group, operator: Exists}
      - {key: quorate.io/group, operator: NotIn, values: [""]} # matches the old or the new pod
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
      + '", because the pod might be running; change the pod template and delete the pod, or delete the ResourceGroup, which releases the pod without a restart'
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
      + '", because the pod might be running; change the pod template and delete the pod, or delete the ResourceGroup, which releases the pod without a restart'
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    message: "metadata.finalizers: a new pod must not have quorate.io/stop-proof, because only the operator may add it; remove it from the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || 'quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([])
    reason: Forbidden
    message: "metadata.finalizers: only the operator may add quorate.io/stop-proof; remove it from your change"
  - expression: >-
      request.operation != 'UPDATE'
      || 'quorate.io/stop-proof' in object.metadata.?finalizers.orValue([])
    reason: Forbidden
    messageExpression: >-
      'metadata.finalizers: only the operator may remove quorate.io/stop-proof, and does so when the pod is proven stopped;'
      + ' for the missing proof, see status.inDoubt of ResourceGroup '
      + oldObject.metadata.?labels[?'quorate.io/group'].orValue('')
    message: "metadata.finalizers: only the operator may remove quorate.io/stop-proof; see status.inDoubt of the pod's ResourceGroup"

---
# Source: quorate/templates/admission-pods.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-epoch
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    message: "metadata.annotations: a new pod must not have quorate.io/epoch, because only the operator may set it; remove it from the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'quorate.io/epoch'] == oldObject.metadata.?annotations[?'quorate.io/epoch']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator may change quorate.io/epoch, and this request changes it from "'
      + oldObject.metadata.?annotations[?'quorate.io/epoch'].orValue('') + '" to "'
      + object.metadata.?annotations[?'quorate.io/epoch'].orValue('') + '"; remove it from your change'
    message: "metadata.annotations: only the operator may change quorate.io/epoch; remove it from your change"
  - expression: request.operation != 'CREATE' || !('quorate.io/group-uid' in object.metadata.?annotations.orValue({}))
    message: "metadata.annotations: a new pod must not have quorate.io/group-uid, because only the operator may set it; remove it from the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'quorate.io/group-uid'] == oldObject.metadata.?annotations[?'quorate.io/group-uid']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator may change quorate.io/group-uid, and this request changes it from "'
      + oldObject.metadata.?annotations[?'quorate.io/group-uid'].orValue('') + '" to "'
      + object.metadata.?annotations[?'quorate.io/group-uid'].orValue('') + '"; remove it from your change'
    message: "metadata.annotations: only the operator may change quorate.io/group-uid; remove it from your change"
  - expression: request.operation != 'CREATE' || !('quorate.io/record-uid' in object.metadata.?annotations.orValue({}))
    message: "metadata.annotations: a new pod must not have quorate.io/record-uid, because only the operator may set it; remove it from the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'quorate.io/record-uid'] == oldObject.metadata.?annotations[?'quorate.io/record-uid']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator may change quorate.io/record-uid, and this request changes it from "'
      + oldObject.metadata.?annotations[?'quorate.io/record-uid'].orValue('') + '" to "'
      + object.metadata.?annotations[?'quorate.io/record-uid'].orValue('') + '"; remove it from your change'
    message: "metadata.annotations: only the operator may change quorate.io/record-uid; remove it from your change"

---
# Source: quorate/templates/admission-pods.yaml
# The API server copies the labels and annotations of a Binding to the pod, which would bypass the policies above.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-binding
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    message: "metadata: a Binding must not have Quorate's labels or annotations, because they would overwrite those of the pod; remove them from the Binding"

---
# Source: quorate/templates/admission-pods.yaml
# The pod garbage collector marks a pod as Failed when its node is deleted or out of service, even if its containers still run.
# If that update is denied, the collector does not delete the pod, and the pod keeps the last status that its kubelet reported.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-last-word
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
  - name: pod-garbage-collector # the second name is used by a controller manager without per-controller credentials
    expression: >-
      request.userInfo.username in
      ['system:serviceaccount:kube-system:pod-garbage-collector', 'system:kube-controller-manager']
  - name: held
    expression: "'quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([])"
  validations:
  - expression: object.status.?phase == oldObject.status.?phase
    reason: Forbidden
    messageExpression: >-
      'status.phase: cannot change from "' + oldObject.status.?phase.orValue('') + '" to "' + object.status.?phase.orValue('')
      + '" without a report from the kubelet; Quorate deletes the pod when it is proven stopped'
    message: "status.phase: only the kubelet may change it while the pod has the finalizer quorate.io/stop-proof; Quorate deletes the pod when it is proven stopped"

---
# Source: quorate/templates/admission-records.yaml
# Records are the source of truth: only the operator may write them, and epochs never decrease.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-records
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Fail
  matchConstraints:
    
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: In
        values: ["shop","bank","quorate-system"]
    objectSelector: # matches the old or the new object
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
  # The second name in each list is used by a controller manager without per-controller credentials.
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
    message: "metadata.labels: quorate.io/record marks Quorate's records, which only the operator may create; do not copy or restore them, and remove the label from your own ConfigMaps"
  # The garbage collector must be able to update owner references and its own finalizers, or deletions would hang.
  - expression: >-
      request.operation != 'UPDATE' || (variables.garbageCollector
      && object.?data == oldObject.?data && object.?binaryData == oldObject.?binaryData
      && object.metadata.?labels == oldObject.metadata.?labels
      && object.metadata.?annotations == oldObject.metadata.?annotations
      && oldObject.metadata.?finalizers.orValue([]).all(f,
      !f.startsWith('quorate.io/') || f in object.metadata.?finalizers.orValue([])))
    reason: Forbidden
    message: "only the operator may change Quorate's records; change the ResourceGroup instead"
  # Even after such a deletion, a record remains until the operator removes its finalizer.
  - expression: request.operation != 'DELETE' || variables.namespaceController || variables.garbageCollector
    reason: Forbidden
    message: "only the operator may delete Quorate's records, because they track which pods might still be running; delete the ResourceGroup instead"

---
# Source: quorate/templates/admission-records.yaml
# This policy also applies to the operator. A rebuilt record (the annotation quorate.io/rebuilt changes) may skip epochs, but
# must not lower the epoch.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-record-epoch
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
  - name: next # -1 if the value is not a number
    expression: >-
      object.?data[?'epoch'].orValue('').matches('^[0-9]{1,18}$') ? int(object.data['epoch']) : -1
  - name: rebuilt
    expression: >-
      object.metadata.?annotations[?'quorate.io/rebuilt'] != oldObject.metadata.?annotations[?'quorate.io/rebuilt']
  validations:
  - expression: >-
      variables.rebuilt ? variables.next >= variables.old : variables.next in [variables.old, variables.old + 1]
    messageExpression: >-
      'data.epoch: "' + object.?data[?'epoch'].orValue('') + '" cannot follow "' + oldObject.data['epoch']
      + '"; the epoch must stay the same or increase by one, and only a rebuilt record may skip epochs'
    message: "data.epoch: the epoch must stay the same or increase by one, and only a rebuilt record may skip epochs"

---
# Source: quorate/templates/admission-webhook.yaml
# RBAC cannot limit a permission to one field. This policy lets the operator change only a webhook's caBundle.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-webhook
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [admissionregistration.k8s.io]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  matchConditions:
  - name: the-operator
    expression: request.userInfo.username == 'system:serviceaccount:quorate-system:guard'
  variables:
  - name: before
    expression: dyn(oldObject.webhooks[0])
  - name: after
    expression: dyn(object.webhooks[0])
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
      && variables.after.?timeoutSeconds == variables.before.?timeoutSeconds
    reason: Forbidden
    message: "webhooks: the Quorate operator may change only the caBundle"

---
# Source: quorate/templates/admission-agent-volume.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-agent-volume
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  policyName: quorate-agent-volume
  validationActions: [Deny]

---
# Source: quorate/templates/admission-fences.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-fences
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  policyName: quorate-gate-opening
  validationActions: [Deny]

---
# Source: quorate/templates/admission-groups.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-two-nodes
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  policyName: quorate-two-nodes
  validationActions: [Warn]

---
# Source: quorate/templates/admission-jobs.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-operator-jobs
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  policyName: quorate-operator-jobs
  validationActions: [Deny]

---
# Source: quorate/templates/admission-jobs.yaml
# A policy cannot require that one of several parameters matches. So a Job whose PodTemplate has no binding of its own must equal
# every PodTemplate, which is enough if there is only one.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-fencing-jobs
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  policyName: quorate-fencing-jobs
  validationActions: [Deny]
  paramRef: {namespace: "quorate-system", selector: {}, parameterNotFoundAction: Deny}
  matchResources:
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: quorate}
      matchExpressions: [{key: quorate.io/pod-template, operator: NotIn, values: ["ipmi"]}]

---
# Source: quorate/templates/admission-jobs.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-fencing-jobs-ipmi
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
spec:
  policyName: quorate-fencing-jobs
  validationActions: [Deny]
  paramRef: {namespace: "quorate-system", name: "ipmi", parameterNotFoundAction: Deny}
  matchResources:
    objectSelector:
      matchLabels: {quorate.io/pod-template: "ipmi"}

---
# Source: quorate/templates/admission-operator.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-operator-pods
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
# helm test checks that an operator is the leader, and that new pods of groups get the scheduling gate.
apiVersion: v1
kind: Pod
metadata:
  name: quorate-check-install
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
  affinity: # not a node selector for Linux, which would also exclude nodes without the label
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/os, operator: NotIn, values: [windows]}]
  tolerations:
  - key: role
    operator: Exists
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile: {type: RuntimeDefault}
  volumes:
  - name: tmp # the JVM needs a writable /tmp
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
# Fails the uninstall while groups remain, because without the operator nothing would remove the finalizers from their pods.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-check-uninstall
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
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
        app.kubernetes.io/version: "0.2.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.2.0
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
      affinity: # not a node selector for Linux, which would also exclude nodes without the label
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/os, operator: NotIn, values: [windows]}]
      tolerations:
      - key: role
        operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: tmp # the JVM needs a writable /tmp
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
# Applies this version's CRDs before anything else changes. The Job runs the new image, so if that image cannot be pulled, the
# upgrade fails here and the old version keeps running. The Job's RBAC objects are hooks too: created before it, deleted with it.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-apply-crds
  namespace: quorate-system
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: quorate-0.2.0
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 900 # longer than Helm's timeout, so that the pod remains to show why it did not start
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/version: "0.2.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: quorate-0.2.0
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
      affinity: # not a node selector for Linux, which would also exclude nodes without the label
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/os, operator: NotIn, values: [windows]}]
      tolerations:
      - key: role
        operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: tmp # the JVM needs a writable /tmp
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

