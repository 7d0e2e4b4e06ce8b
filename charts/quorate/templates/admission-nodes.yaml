{{- if include "quorate.agent" . }}
# The operator may patch the status of Nodes, to release the volumes of a pod on a lost node. RBAC cannot limit that to one field.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-nodes
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [nodes/status]
  matchConditions:
  {{- include "quorate.isOperator" . | nindent 2 }}
  validations:
  - expression: object.status.?volumesInUse.orValue([]).all(v, v in oldObject.status.?volumesInUse.orValue([]))
    reason: Forbidden
    message: "status.volumesInUse: the Quorate operator may only remove entries"
  {{- range $part, $changing := dict "metadata" "managedFields" "status" "volumesInUse" }}
  # Iterating over the fields also covers those that later versions of Kubernetes add.
  - expression: >-
      [dyn(object.{{ $part }}), dyn(oldObject.{{ $part }})].all(fields, fields.all(f, f == '{{ $changing }}'
      || (f in dyn(object.{{ $part }}) && f in dyn(oldObject.{{ $part }}) && dyn(object.{{ $part }})[f] == dyn(oldObject.{{ $part }})[f])))
    reason: Forbidden
    message: "{{ $part }}: the Quorate operator may change only status.volumesInUse of a Node"
  {{- end }}
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-operator-nodes") }}
{{- end }}
