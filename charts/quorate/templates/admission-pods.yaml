# These policies protect the labels, annotations and finalizer that tie a pod to its group until it is proven stopped. They also
# match pods/status, because a status update can change metadata. Adding the group label to a pod without one is allowed: that
# is how a running pod is adopted, and a pod that cannot be adopted blocks its group instead of running alongside it. The label
# can be removed again until the operator has added its finalizer.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-group-labels
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    {{- include "quorate.ofGroup" . | nindent 4 }} # matches the old or the new pod
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods, pods/status]
  matchConditions:
  {{- include "quorate.notOperator" . | nindent 2 }}
  validations:
  {{- range list "quorate.io/group" "quorate.io/resource" }}
  - expression: >-
      !('quorate.io/group' in oldObject.metadata.?labels.orValue({}))
      || (!('quorate.io/stop-proof' in oldObject.metadata.?finalizers.orValue([]))
      && !oldObject.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum'))
      || object.metadata.?labels[?'{{ . }}'] == oldObject.metadata.?labels[?'{{ . }}']
    reason: Forbidden
    messageExpression: >-
      'metadata.labels: {{ . }} of an existing pod cannot change from "'
      + oldObject.metadata.?labels[?'{{ . }}'].orValue('') + '" to "' + object.metadata.?labels[?'{{ . }}'].orValue('')
      + '", because the pod might be running; change the pod template and delete the pod, or delete the ResourceGroup, which releases the pod without a restart'
    message: "metadata.labels: {{ . }} of an existing pod cannot change; change the pod template and delete the pod"
  {{- end }}
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-group-labels") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-stop-proof
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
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
  {{- include "quorate.notOperator" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-stop-proof") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-epoch
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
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
  {{- include "quorate.notOperator" . | nindent 2 }}
  validations:
  {{- range list "quorate.io/epoch" "quorate.io/group-uid" "quorate.io/record-uid" }}
  - expression: request.operation != 'CREATE' || !('{{ . }}' in object.metadata.?annotations.orValue({}))
    message: "metadata.annotations: a new pod must not have {{ . }}, because only the operator may set it; remove it from the manifest or pod template"
  - expression: >-
      request.operation != 'UPDATE'
      || object.metadata.?annotations[?'{{ . }}'] == oldObject.metadata.?annotations[?'{{ . }}']
    reason: Forbidden
    messageExpression: >-
      'metadata.annotations: only the operator may change {{ . }}, and this request changes it from "'
      + oldObject.metadata.?annotations[?'{{ . }}'].orValue('') + '" to "'
      + object.metadata.?annotations[?'{{ . }}'].orValue('') + '"; remove it from your change'
    message: "metadata.annotations: only the operator may change {{ . }}; remove it from your change"
  {{- end }}
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-epoch") }}
---
# The API server copies the labels and annotations of a Binding to the pod, which would bypass the policies above.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-binding
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods/binding, bindings]
  matchConditions:
  - name: has-metadata
    expression: has(object.metadata.labels) || has(object.metadata.annotations)
  {{- include "quorate.notOperator" . | nindent 2 }}
  validations:
  - expression: >-
      !['quorate.io/group', 'quorate.io/resource'].exists(l, l in object.metadata.?labels.orValue({}))
      && !['quorate.io/epoch', 'quorate.io/group-uid', 'quorate.io/record-uid'].exists(a, a in object.metadata.?annotations.orValue({}))
    reason: Forbidden
    message: "metadata: a Binding must not have Quorate's labels or annotations, because they would overwrite those of the pod; remove them from the Binding"
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-binding") }}
---
# The pod garbage collector marks a pod as Failed when its node is deleted or out of service, even if its containers still run.
# If that update is denied, the collector does not delete the pod, and the pod keeps the last status that its kubelet reported.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-last-word
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-last-word") }}
