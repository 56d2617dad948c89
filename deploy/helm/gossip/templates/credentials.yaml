{{- /*
SPDX-License-Identifier: Apache-2.0

Generates the Secrets at the first installation, and refuses an upgrade that would split the cluster or start pods without them.

The Secrets are hooks, and so no resources of the release. No upgrade or uninstallation touches them, and a rollback does not bring
back a secret or a token that has since been replaced.
*/ -}}
{{- $steps := include "gossip.steps" . }}
{{- $running := include "gossip.runningStages" . | fromJson }}
{{- /* With a cluster, even an empty list has a kind. */}}
{{- $hasCluster := lookup "v1" "Pod" .Release.Namespace "" }}
{{- $secrets := list
  (dict "value" "gossipSecret" "name" (include "gossip.gossipSecret" .) "keys" (list "secrets"))
  (dict "value" "tokenSecret" "name" (include "gossip.tokenSecret" .) "keys" (list "read" "write")) }}

{{- range $secret := $secrets }}
{{- if .name }}
{{- $isNamed := get $.Values .value }}
{{- $existing := lookup "v1" "Secret" $.Release.Namespace .name }}
{{- if $existing }}
{{- range .keys }}
{{- if not (get ($existing.data | default dict) .) }}
{{- fail (printf "\nThe Secret %s lacks the key %q. Add it, or name another Secret in %s." $secret.name . $secret.value) }}
{{- end }}
{{- end }}
{{- else if and (not $hasCluster) (not $isNamed) }}
{{- fail (printf "\nWithout access to the cluster, as in \"helm template\" and Argo CD, the chart cannot keep a Secret that it generates. Set %s=%s.%s" .value .name $steps) }}
{{- else if or $running (and $.Release.IsUpgrade (not $isNamed)) }}
{{- fail (printf "\nThe members need the Secret %s, which does not exist. If yours has another name, set %s.%s" .name .value $steps) }}
{{- else if not $isNamed }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .name | quote }}
  labels: {{- include "gossip.selector" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install
data:
  {{- range .keys }}
  {{ . }}: {{ printf "%s\n" (randAlphaNum 48) | b64enc }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- $stages := list "no secret" "plain=send" "plain=accept" "plain=refuse" }}
{{- $wanted := include "gossip.stage" (list .Values.extraArgs (include "gossip.env" . | fromJson)) | int }}
{{- range $pod, $stage := $running }}
{{- if gt (max (sub $wanted $stage) (sub $stage $wanted)) 1 }}
{{- fail (printf "\nThis upgrade would split the cluster: the pod %s runs with %s, and cannot talk to a member with %s.%s" $pod (index $stages (int $stage)) (index $stages $wanted) $steps) }}
{{- end }}
{{- end }}

{{- /* A member with another Secret can join only if both have a secret in common. */}}
{{- $name := include "gossip.gossipSecret" . }}
{{- range $pod := $hasCluster.items }}
{{- range $pod.spec.volumes }}
{{- if and $name (hasKey $running $pod.metadata.name) (eq .name "secrets") .secret }}
{{- $mounted := include "gossip.secretsIn" (list $ .secret.secretName) | fromJsonArray }}
{{- $shared := list }}
{{- range include "gossip.secretsIn" (list $ $name) | fromJsonArray }}
{{- if has . $mounted }}{{ $shared = append $shared . }}{{ end }}
{{- end }}
{{- if and $mounted (not $shared) }}
{{- fail (printf "\nThis upgrade would split the cluster: the pod %s uses the Secret %s, which has no secret in common with %s. Nothing has been changed. Set gossipSecret=%s, or copy its contents." $pod.metadata.name .secret.secretName $name .secret.secretName) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
