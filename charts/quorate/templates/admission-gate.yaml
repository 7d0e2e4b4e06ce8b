# The first policy, or the webhook in admission-webhook.yaml, adds the scheduling gate to the pods of groups. The other policies
# verify that the gate was added, and that only the operator removes it.
{{- if not (include "quorate.webhook" .) }}
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: quorate-gate
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    {{- include "quorate.ofGroup" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  {{- include "quorate.notBound" . | nindent 2 }}
  variables:
  - name: replaced # the indexes of the tolerations that Quorate's tolerations replace
    expression: |-
      object.spec.?tolerations.orValue([]).transformList(i, t,
        t.?effect.orValue('') == 'NoExecute' &&
        t.?key.orValue('') in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'], i)
  - name: pinnedTerms # opening the gate sets the epoch and appends the pin to each term
    expression: |-
      object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])
        .transformList(i, t, 'quorate.io/epoch' in object.metadata.?annotations.orValue({})
          && t.?matchFields.orValue([]).size() > 0 && t.matchFields[t.matchFields.size() - 1].operator == 'In',
          {'index': int(i), 'pin': int(t.matchFields.size()) - 1,
           'others': int(t.matchFields.size()) - 1 + int(t.?matchExpressions.orValue([]).size())})
  mutations:
  # A pod that is restored from a backup is a copy of one that ran. It loses what Quorate and the scheduler had set on the original.
  - patchType: JSONPatch
    jsonPatch:
      expression: |-
        ((variables.pinnedTerms.exists(t, t.others == 0) ? [''] : variables.pinnedTerms.map(t,
            '/nodeSelectorTerms/' + string(t.index) + '/matchFields/' + string(t.pin)))
          .map(p, '/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution' + p)
        + (has(object.spec.nodeName) ? ['/spec/nodeName'] : [])
        + object.metadata.?finalizers.orValue([]).transformList(i, f, f == 'quorate.io/stop-proof', '/metadata/finalizers/' + string(i))
        + ['epoch', 'group-uid', 'record-uid'].filter(a, ('quorate.io/' + a) in object.metadata.?annotations.orValue({}))
          .map(a, '/metadata/annotations/quorate.io~1' + a)
        ).map(p, JSONPatch{op: 'remove', path: p})
  - patchType: ApplyConfiguration # merges by name: the pod template's own gates are kept
    applyConfiguration:
      expression: |-
        Object{spec: Object.spec{
          schedulingGates: [Object.spec.schedulingGates{name: 'quorate.io/quorum'}]
        }}
  # The first toleration that matches a taint applies, so insert Quorate's first and remove the 300s tolerations that
  # DefaultTolerationSeconds adds. They are removed one by one, because existing entries cannot be a patch's value (1.37).
  - patchType: JSONPatch
    jsonPatch:
      expression: |-
        (has(object.spec.tolerations) ? [] : [JSONPatch{op: 'add', path: '/spec/tolerations', value: []}])
        + variables.replaced.transformList(taken, i,
          JSONPatch{op: 'remove', path: '/spec/tolerations/' + string(i - taken)})
        + ['node.kubernetes.io/unreachable', 'node.kubernetes.io/not-ready'].map(k,
          JSONPatch{op: 'add', path: '/spec/tolerations/0',
            value: Object.spec.tolerations{key: k, operator: 'Exists', effect: 'NoExecute'}})
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: quorate-gate
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  policyName: quorate-gate
---
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-required
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    {{- include "quorate.ofGroup" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  {{- include "quorate.notOperator" . | nindent 2 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-gate-required") }}
---
# The operator creates a pod as a dry run to check that the gate is added. This policy confirms the gate by denying that pod. It
# runs before quotas and validating webhooks, which could reject the dry run for unrelated reasons. The operator matches the
# message text (see GateCheck), so the text must not change.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-check
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore # if the policy fails, the operator checks the dry run's result instead
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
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
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-gate-check") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-gate-opening
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.podNamespaces" . | nindent 4 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods]
  matchConditions:
  - name: gated
    expression: oldObject.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
  {{- include "quorate.notOperator" . | nindent 2 }}
  validations:
  - expression: object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'quorate.io/quorum')
    reason: Forbidden
    messageExpression: >-
      'spec.schedulingGates: only the operator may remove the gate quorate.io/quorum, and does so when the group may run;'
      + ' to see why the pod is waiting, run kubectl describe rg.quorate.io ' + oldObject.metadata.?labels[?'quorate.io/group'].orValue('')
    message: "spec.schedulingGates: only the operator may remove the gate quorate.io/quorum; see the conditions of the pod's ResourceGroup"
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-gate-opening") }}
