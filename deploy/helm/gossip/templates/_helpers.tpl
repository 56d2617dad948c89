{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* The base name of all resources. It is truncated so that the pod labels derived from it stay within their length limit. */}}
{{- define "gossip.name" -}}
{{- if contains .Chart.Name .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name .Chart.Name | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "gossip.selector" -}}
app.kubernetes.io/name: gossip
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "gossip.labels" -}}
{{ include "gossip.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* Quotes a value as it was written. Helm reads every number in a values file as a float, and would print 1000000 as 1e+06. */}}
{{- define "gossip.text" -}}
{{- if kindIs "string" . }}{{ . | quote }}{{ else }}{{ toJson . | quote }}{{ end -}}
{{- end -}}

{{/* The host names that HTTP clients may use: all DNS names of the Services and of the pod, and extraAllowedHosts. */}}
{{- define "gossip.allowedHosts" -}}
{{- $name := include "gossip.name" . -}}
{{- $members := printf "%s-members" $name -}}
{{- $domain := .Values.clusterDomain | default "cluster.local" -}}
{{- $hosts := list -}}
{{- range $host := list $name $members (printf "$(POD_NAME).%s" $members) -}}
{{- $inNamespace := printf "%s.%s" $host $.Release.Namespace -}}
{{- $hosts = concat $hosts (list $host $inNamespace (printf "%s.svc" $inNamespace) (printf "%s.svc.%s" $inNamespace $domain)) -}}
{{- end -}}
{{- concat $hosts .Values.extraAllowedHosts | join "," -}}
{{- end -}}

{{/* The environment variables with literal values, as a JSON object of strings. An entry of "env" replaces the chart's own. */}}
{{- define "gossip.env" -}}
{{- $env := dict "GOSSIP_LOG" .Values.log -}}
{{- with .Values.javaOptions }}{{ $_ := set $env "JDK_JAVA_OPTIONS" . }}{{ end -}}
{{- if include "gossip.tokenSecret" . -}}
{{- $_ := set $env "GOSSIP_READ_TOKEN_FILE" "/etc/gossip/tokens/read" -}}
{{- $_ := set $env "GOSSIP_WRITE_TOKEN_FILE" "/etc/gossip/tokens/write" -}}
{{- end -}}
{{- if include "gossip.gossipSecret" . }}{{ $_ := set $env "GOSSIP_SECRET_FILE" "/etc/gossip/secrets/secrets" }}{{ end -}}
{{- if .Values.persistence.enabled }}{{ $_ := set $env "GOSSIP_DATA_DIR" "/var/lib/gossip" }}{{ end -}}
{{- range $name, $value := .Values.env -}}
{{- $_ := set $env $name (kindIs "string" $value | ternary $value (toJson $value)) -}}
{{- end -}}
{{- toJson $env -}}
{{- end -}}

{{/* The value that a member gets for a setting, from its arguments or else its variables. Takes (list ARGUMENTS VARIABLES KEY). */}}
{{- define "gossip.setting" -}}
{{- $key := index . 2 -}}
{{- $value := get (index . 1 | default dict) (printf "GOSSIP_%s" ($key | upper | replace "-" "_")) | default "" -}}
{{- $prefix := printf "--%s=" $key -}}
{{- range index . 0 }}{{ if hasPrefix $prefix . }}{{ $value = trimPrefix $prefix . }}{{ end }}{{ end -}}
{{- $value -}}
{{- end -}}
