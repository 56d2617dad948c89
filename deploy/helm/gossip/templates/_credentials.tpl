{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* The Secret with the shared secret, or nothing if the members get the file in another way, or run an open cluster. */}}
{{- define "gossip.gossipSecret" -}}
{{- $name := include "gossip.name" . -}}
{{- $isOpen := eq (include "gossip.setting" (list .Values.extraArgs .Values.env "plain") | lower) "send" -}}
{{- if .Values.gossipSecret }}{{ .Values.gossipSecret }}
{{- else if include "gossip.setting" (list .Values.extraArgs .Values.env "secret-file") }}
{{- else if or (not $isOpen) (lookup "v1" "Secret" .Release.Namespace $name) }}{{ $name }}
{{- end -}}
{{- end -}}

{{/* The Secret with the tokens, or nothing if the members get a token file in another way. */}}
{{- define "gossip.tokenSecret" -}}
{{- $read := include "gossip.setting" (list .Values.extraArgs .Values.env "read-token-file") -}}
{{- $write := include "gossip.setting" (list .Values.extraArgs .Values.env "write-token-file") -}}
{{- if .Values.tokenSecret }}{{ .Values.tokenSecret }}
{{- else if not (or $read $write) }}{{ include "gossip.name" . }}-tokens
{{- end -}}
{{- end -}}

{{/*
How far a member is on the way from an open cluster to a closed one: 0 without a secret, and then 1 to 3 for plain=send, accept
and refuse. Two members understand each other if their stages differ by at most one. Takes (list ARGUMENTS VARIABLES).
*/}}
{{- define "gossip.stage" -}}
{{- if include "gossip.setting" (append . "secret-file") -}}
{{- get (dict "send" 1 "accept" 2) (include "gossip.setting" (append . "plain") | lower) | default 3 -}}
{{- else }}0{{ end -}}
{{- end -}}

{{/* The pods of this release that exist now, as a JSON object of their stages. */}}
{{- define "gossip.runningStages" -}}
{{- $stages := dict -}}
{{- $selector := include "gossip.selector" . | fromYaml -}}
{{- range $pod := (lookup "v1" "Pod" .Release.Namespace "").items -}}
{{- if deepEqual $selector (pick ($pod.metadata.labels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance") -}}
{{- range $pod.spec.containers -}}
{{- if eq .name "gossip-member" -}}
{{- $env := dict -}}
{{- range .env }}{{ $_ := set $env .name .value }}{{ end -}}
{{- $_ := set $stages $pod.metadata.name (include "gossip.stage" (list .args $env)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $stages -}}
{{- end -}}

{{/* The secrets in a Secret, as a JSON array. Takes the root context and the Secret's name. */}}
{{- define "gossip.secretsIn" -}}
{{- $secret := lookup "v1" "Secret" (first .).Release.Namespace (last .) -}}
{{- regexFindAll "(?m)^[^#\\s]+" (get ($secret.data | default dict) "secrets" | b64dec) -1 | toJson -}}
{{- end -}}

{{/* The end of every refusal. */}}
{{- define "gossip.steps" -}}
{{- $name := include "gossip.name" . -}}
{{- $kubectl := printf "kubectl --namespace %s" .Release.Namespace }}
Nothing has been changed.

Create the Secrets that the release never had. If one was deleted, restore its former contents instead.

    {{ $kubectl }} create secret generic {{ .Values.gossipSecret | default $name }} --from-file=secrets=<(openssl rand -hex 32)
    {{ $kubectl }} create secret generic {{ .Values.tokenSecret | default (printf "%s-tokens" $name) }} --from-file=read=<(openssl rand -hex 24) --from-file=write=<(openssl rand -hex 24)

Give the tokens to the HTTP clients and to Prometheus. If the members run without a secret, then upgrade three times, and wait for
"{{ $kubectl }} rollout status statefulset/{{ $name }}" after each:

    1. with --set env.GOSSIP_PLAIN=send
    2. with --set env.GOSSIP_PLAIN=accept
    3. with --set env.GOSSIP_PLAIN=refuse

A cluster with Rust members needs only the tokens and the first upgrade. See "Close an open cluster" in docs/operations/kubernetes.md.
{{- end -}}
