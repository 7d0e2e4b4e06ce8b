{{/* Validates values with more helpful errors than values.schema.json can give: the field, its value, and a valid example. */}}
{{- define "quorate.checks" -}}
{{- $name := "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$" }}
{{- if not (regexMatch $name .Values.operator.leaseName) }}
{{- fail (printf "operator.leaseName: %q is not a valid Lease name; use up to 63 lowercase letters, digits and dashes, for example quorate" .Values.operator.leaseName) }}
{{- end }}
{{- if not (regexMatch $name .Values.serviceAccount.name) }}
{{- fail (printf "serviceAccount.name: %q is not a valid ServiceAccount name; use up to 63 lowercase letters, digits and dashes, for example quorate" .Values.serviceAccount.name) }}
{{- end }}
{{- range $i, $namespace := .Values.watchNamespaces }}
{{- if not (regexMatch $name $namespace) }}
{{- fail (printf "watchNamespaces[%d]: %q is not a valid namespace name; use one name per entry, for example shop" $i $namespace) }}
{{- end }}
{{- end }}
{{- range $i, $manager := .Values.operator.kubeletManagers }}
{{- if not (regexMatch "^[^, ]+$" $manager) }}
{{- fail (printf "operator.kubeletManagers[%d]: %q is not a valid field manager name; use one name per entry, for example kubelet" $i $manager) }}
{{- end }}
{{- end }}
{{- range $i, $driver := .Values.fencing.exclusiveDrivers }}
{{- if not (regexMatch "^[A-Za-z0-9]([-.A-Za-z0-9]{0,61}[A-Za-z0-9])?$" $driver) }}
{{- fail (printf "fencing.exclusiveDrivers[%d]: %q is not a valid CSI driver name; use one name per entry, as kubectl get csidrivers shows it" $i $driver) }}
{{- end }}
{{- end }}
{{- range $i, $template := .Values.fencing.podTemplates }}
{{- if not (regexMatch "^[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?$" $template) }}
{{- fail (printf "fencing.podTemplates[%d]: %q is not a valid PodTemplate name of up to 63 characters; use one name per entry, for example fence-ipmi" $i $template) }}
{{- end }}
{{- end }}
{{- if not .Values.operator.image.repository }}
{{- fail "operator.image.repository: must not be empty; set it to the repository of the operator's image, for example registry.example.com/quorate/operator" }}
{{- end }}
{{- if regexMatch ":[^/@]*$" .Values.operator.image.repository }}
{{- fail (printf "operator.image.repository: %q includes a tag; move the tag to operator.image.tag" .Values.operator.image.repository) }}
{{- end }}
{{- if and (eq (.Values.admission.gate | default "Auto") "Policy") (semverCompare "<1.36.0-0" .Capabilities.KubeVersion.Version) }}
{{- fail (printf "admission.gate: \"Policy\" requires Kubernetes 1.36 or later, but the cluster runs %s; use Auto" .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- $url := .Values.admission.webhookURL | default "" }}
{{- if and $url (not (regexMatch "^https://[^/]+$" $url)) }}
{{- fail (printf "admission.webhookURL: %q is not a valid URL; use the form https://HOST:PORT, for example https://192.0.2.10:10250" $url) }}
{{- end }}
{{- if and (include "quorate.webhook" .) (not .Values.operator.enabled) (not $url) }}
{{- fail "admission.webhookURL: is required when the operator runs outside the cluster; set it to the URL at which the API servers reach the operator, for example https://192.0.2.10:10250" }}
{{- end }}
{{- if include "quorate.agent" . }}
{{- include "quorate.duration" (list "agent.hold" .Values.agent.hold 3 "3s" 30 "30s") }}
{{- with include "quorate.watchdogDevice" . }}
{{- if or (not (regexMatch "^(/[A-Za-z0-9_-][A-Za-z0-9._-]*)+$" .)) (gt (len .) 200) }}
{{- fail (printf "agent.watchdog.device: %q is not a valid absolute path; use a path such as /dev/watchdog" .) }}
{{- end }}
{{- $timeout := include "quorate.watchdogTimeout" $ }}
{{- include "quorate.duration" (list "agent.watchdog.timeout" $timeout 5 "5s" 10 "10s") }}
{{- /* The hold, 2s, and 26/11 of the timeout must fit into the longest lock, 32s. */}}
{{- $longest := div (sub 330 (mul 26 (include "quorate.seconds" $timeout))) 11 }}
{{- if gt (int (include "quorate.seconds" $.Values.agent.hold)) $longest }}
{{- fail (printf "agent.hold: %q is too long for an agent.watchdog.timeout of %s; use at most %ds" (toString $.Values.agent.hold) $timeout $longest) }}
{{- end }}
{{- end }}
{{- range $field := list "folder" "kubeletFolder" }}
{{- $folder := index $.Values.agent $field }}
{{- if not (or (regexMatch "^(/[A-Za-z0-9._-]+)+/?$" $folder) (and (eq $field "kubeletFolder") (not $folder))) }}
{{- fail (printf "agent.%s: %q is not a valid absolute path; use a path such as %s" $field $folder (eq $field "folder" | ternary "/var/lib/quorate" "/var/lib/kubelet")) }}
{{- end }}
{{- end }}
{{- if not (regexMatch "^[^/:[:space:]]{0,15}$" (.Values.agent.interface | default "")) }}
{{- fail (printf "agent.interface: %q is not a valid interface name; use a name that ip address shows, for example eth1" .Values.agent.interface) }}
{{- end }}
{{- $operator := .Values.agent.operatorURL | default "" }}
{{- if and $operator (not (regexMatch "^https://[^/]+$" $operator)) }}
{{- fail (printf "agent.operatorURL: %q is not a valid URL; use the form https://HOST:PORT, for example https://192.0.2.10:8443" $operator) }}
{{- end }}
{{- end }}
{{- include "quorate.duration" (list "operator.nodeDownAfter" .Values.operator.nodeDownAfter 12 "12s" 3600 "1h") }}
{{- include "quorate.duration" (list "operator.massSilenceDelay" .Values.operator.massSilenceDelay 0 "0s" 3600 "1h") }}
{{- end }}

{{/* Validates a duration. Takes a list: field name, value, minimum in seconds and as text, maximum in seconds and as text. */}}
{{- define "quorate.duration" -}}
{{- $field := index . 0 }}
{{- $value := toString (index . 1) }}
{{- if or (not $value) (not (regexMatch "^([0-9]{1,4}h)?([0-9]{1,4}m)?([0-9]{1,4}s)?$" $value)) }}
{{- fail (printf "%s: %q is not a valid duration; use a value such as 20s or 1m30s" $field $value) }}
{{- end }}
{{- $all := include "quorate.seconds" $value | int }}
{{- if or (lt $all (int (index . 2))) (gt $all (int (index . 4))) }}
{{- fail (printf "%s: %q is out of range; it must be from %s to %s" $field $value (index . 3) (index . 5)) }}
{{- end }}
{{- end }}

{{/* Converts a valid duration to seconds. */}}
{{- define "quorate.seconds" -}}
{{- $hours := regexFind "[0-9]+h" . | trimSuffix "h" | int }}
{{- $minutes := regexFind "[0-9]+m" . | trimSuffix "m" | int }}
{{- $seconds := regexFind "[0-9]+s" . | trimSuffix "s" | int }}
{{- add (mul $hours 3600) (mul $minutes 60) $seconds }}
{{- end }}
