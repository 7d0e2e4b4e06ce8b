# A NodeFence is evidence, so only the operator may write its status, and users may attest only under their own name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-fences
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [quorate.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [nodefences, nodefences/status]
  matchConditions:
  {{- include "quorate.notOperator" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-fences") }}
