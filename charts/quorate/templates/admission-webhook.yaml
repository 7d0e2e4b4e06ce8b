{{- if include "quorate.webhook" . }}
# Replaces the policy quorate-gate before Kubernetes 1.36. While no operator responds, the pods of groups cannot be created.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: quorate-gate
  labels: {{- include "quorate.labels" . | nindent 4 }}
webhooks:
- name: gate.quorate.io
  clientConfig: # the operator adds the caBundle
    {{- with .Values.admission.webhookURL }}
    url: {{ . }}/gate
    {{- else }}
    service: {name: quorate-webhook, namespace: {{ .Release.Namespace }}, path: /gate}
    {{- end }}
  admissionReviewVersions: [v1]
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  sideEffects: None
  timeoutSeconds: 3 # short, because the Service can still point to a replica on a node that was just lost
  {{- include "quorate.podNamespaces" . | nindent 2 }}
  {{- include "quorate.ofGroup" . | nindent 2 }}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods]
  matchConditions:
  {{- include "quorate.notBound" . | nindent 2 }}
{{- end }}
{{- if include "quorate.drainWebhook" . }}
---
# Makes a drain wait until another owner can take over. An Eviction has no labels, so the operator is asked about every pod.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: quorate-drain
  labels: {{- include "quorate.labels" . | nindent 4 }}
webhooks:
- name: drain.quorate.io
  clientConfig: # the operator adds the caBundle
    {{- with .Values.admission.webhookURL }}
    url: {{ . }}/drain
    {{- else }}
    service: {name: quorate-webhook, namespace: {{ .Release.Namespace }}, path: /drain}
    {{- end }}
  admissionReviewVersions: [v1]
  failurePolicy: Ignore # evictions never depend on the operator
  sideEffects: None
  timeoutSeconds: 3
  {{- include "quorate.podNamespaces" . | nindent 2 }}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods/eviction]
{{- range .Values.watchNamespaces | default (list "") }}
{{- $kind := ternary "Role" "ClusterRole" (ne . "") }}
---
# To verify with a dry run that the API server reaches the webhook. No pod can have this name.
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: quorate-drain-check
  {{- with . }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [pods/eviction]
  resourceNames: [quorate_drain_check]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: quorate-drain-check
  {{- with . }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: quorate-drain-check}
{{ include "quorate.subjects" $ }}
{{- end }}
{{- end }}
{{- if include "quorate.webhooks" . }}
{{- if not .Values.admission.webhookURL }}
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-webhook
  namespace: {{ .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  selector: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
  ports:
  - {port: 443, targetPort: webhook}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-webhook
  labels: {{- include "quorate.labels" . | nindent 4 }}
rules:
{{- if include "quorate.webhook" . }}
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  resourceNames: [quorate-gate]
  verbs: [get, update]
{{- end }}
{{- if include "quorate.drainWebhook" . }}
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [quorate-drain]
  verbs: [get, update]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-webhook
  labels: {{- include "quorate.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate-webhook}
{{ include "quorate.subjects" . }}
---
# RBAC cannot limit a permission to one field. This policy lets the operator change only a webhook's caBundle.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-webhook
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [admissionregistration.k8s.io]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  matchConditions:
  {{- include "quorate.isOperator" . | nindent 2 }}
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
      {{- range list "rules" "matchConditions" "matchPolicy" "namespaceSelector" "objectSelector" "failurePolicy" "reinvocationPolicy" "timeoutSeconds" }}
      && variables.after.?{{ . }} == variables.before.?{{ . }}
      {{- end }}
    reason: Forbidden
    message: "webhooks: the Quorate operator may change only the caBundle"
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-operator-webhook") }}
{{- end }}
