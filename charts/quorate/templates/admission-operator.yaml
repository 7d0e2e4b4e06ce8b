# RBAC cannot limit a permission to dry runs or to labeled objects, so the operator has more permissions than it needs. These
# policies keep a compromised operator from creating pods, changing images, or writing ConfigMaps other than its records.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-pods
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [pods]
  matchConditions:
  {{- include "quorate.isOperator" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-operator-pods") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-records
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.recordNamespaces" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
  matchConditions:
  {{- include "quorate.isOperator" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-operator-records") }}
