{{- $templates := .Values.fencing.podTemplates | default list }}
{{- range (lookup "v1" "PodTemplate" .Release.Namespace "").items }}
{{- if le (len .metadata.name) 63 }}{{ $templates = append $templates .metadata.name }}{{ end }}
{{- end }}
{{- $templates = $templates | uniq | sortAlpha }}
# The operator creates Jobs in a namespace that allows privileged pods. These policies keep a compromised operator from getting
# root on the nodes that way: a Job with access to the host must equal a PodTemplate, which the operator cannot write.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-operator-jobs
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "quorate.ownJobs" . | nindent 4 }}
  matchConditions:
  {{- include "quorate.isOperator" . | nindent 2 }}
  validations:
  - expression: object.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'quorate'
    reason: Forbidden
    message: "metadata.labels: the Quorate operator may create only Jobs with the label app.kubernetes.io/managed-by=quorate"
---
{{ include "quorate.denyBinding" (dict "root" . "name" "quorate-operator-jobs") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-fencing-jobs
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: v1, kind: PodTemplate}
  matchConstraints:
    {{- include "quorate.ownJobs" . | nindent 4 }}
  matchConditions:
  {{- include "quorate.isOperator" . | nindent 2 }}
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
      && variables.pod.?serviceAccountName.orValue('default') in ['default', {{ .Values.serviceAccount.name | squote }}]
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
# A policy cannot require that one of several parameters matches. So a Job whose PodTemplate has no binding of its own must equal
# every PodTemplate, which is enough if there is only one.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-fencing-jobs
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  policyName: quorate-fencing-jobs
  validationActions: [Deny]
  paramRef: {namespace: {{ .Release.Namespace | quote }}, selector: {}, parameterNotFoundAction: Deny}
  matchResources:
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: quorate}
      {{- with $templates }}
      matchExpressions: [{key: quorate.io/pod-template, operator: NotIn, values: {{ toJson . }}}]
      {{- end }}
{{- range $templates }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-fencing-jobs-{{ . }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
spec:
  policyName: quorate-fencing-jobs
  validationActions: [Deny]
  paramRef: {namespace: {{ $.Release.Namespace | quote }}, name: {{ quote . }}, parameterNotFoundAction: Deny}
  matchResources:
    objectSelector:
      matchLabels: {quorate.io/pod-template: {{ quote . }}}
{{- end }}
