# Only warns: a group of two nodes is valid, but with the defaults it is down more often than a single node.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-two-nodes
  labels: {{- include "quorate.labels" . | nindent 4 }}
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
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-two-nodes
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  policyName: quorate-two-nodes
  validationActions: [Warn]
