# Records are the source of truth: only the operator may write them, and epochs never decrease.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-records
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.recordNamespaces" . | nindent 4 }}
    objectSelector: # matches the old or the new object
      matchExpressions:
      - {key: quorate.io/record, operator: Exists}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
  matchConditions:
  {{- include "quorate.notOperator" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-records") }}
---
# This policy also applies to the operator. A rebuilt record (the annotation quorate.io/rebuilt changes) may skip epochs, but
# must not lower the epoch.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-record-epoch
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.recordNamespaces" . | nindent 4 }}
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
  {{- include "quorate.notExempt" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-record-epoch") }}
