{{/* The name of everything: that of the release. */}}
{{- define "goethe.name" -}}
{{- .Release.Name | trunc 50 | trimSuffix "-" -}}
{{- end -}}

{{- define "goethe.selector" -}}
app.kubernetes.io/name: goethe
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "goethe.labels" -}}
{{ include "goethe.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version }}
{{- end -}}

{{- define "goethe.backupSelector" -}}
app.kubernetes.io/name: goethe-backup
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* A digest names one image for good; a tag may be moved. */}}
{{- define "goethe.image" -}}
{{- with .Values.image -}}
{{- if .digest -}}
{{- printf "%s@%s" .repository .digest -}}
{{- else -}}
{{- printf "%s:%s" .repository (.tag | default $.Chart.AppVersion) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Where clients find the member that GOETHE_CLUSTER_MEMBER names. */}}
{{- define "goethe.memberAddress" -}}
{{- if .Values.memberServices.enabled -}}
{{- .Values.memberServices.address | replace "MEMBER" "$(GOETHE_CLUSTER_MEMBER)" -}}
{{- else -}}
$(GOETHE_CLUSTER_MEMBER).{{ include "goethe.name" . }}-members.$(POD_NAMESPACE).svc:1337
{{- end -}}
{{- end -}}

{{- define "goethe.membersSecret" -}}
{{- .Values.members.secretName | default (printf "%s-members" (include "goethe.name" .)) -}}
{{- end -}}

{{/* Settings of the server: those that the chart knows, over those in config. */}}
{{- define "goethe.config" -}}
{{- $name := include "goethe.name" . -}}
{{- $majority := add1 (div (int .Values.replicas) 2) -}}
{{- $cluster := dict
  "mode" "kubernetes"
  "lease" $name
  "service" (printf "%s-members" $name)
  "minInSync" (int (.Values.members.minInSync | default $majority))
  "peerHost" "0.0.0.0"
  "secretFile" "/etc/goethe/members/secret"
-}}
{{- if .Values.members.tlsSecretName -}}
{{- $_ := set $cluster "tlsCa" "/etc/goethe/members-tls/ca.crt" -}}
{{- $_ := set $cluster "tlsCert" "/etc/goethe/members-tls/tls.crt" -}}
{{- $_ := set $cluster "tlsKey" "/etc/goethe/members-tls/tls.key" -}}
{{- end -}}
{{- $known := dict "insecure" .Values.insecure -}}
{{- if not .Values.postgres.secretName -}}
{{- $_ := set $known "data" "/goethe-data/log" -}}
{{- $_ := set $known "cluster" $cluster -}}
{{- end -}}
{{- if .Values.tls.secretName -}}
{{- $_ := set $known "tls" (dict "cert" "/etc/goethe/tls/tls.crt" "key" "/etc/goethe/tls/tls.key") -}}
{{- end -}}
{{- if and .Values.serviceMonitor.enabled (not .Values.serviceMonitor.tokenSecretName) -}}
{{- /* Prometheus has no credentials then; the NetworkPolicy says who may ask. */ -}}
{{- $_ := set $known "http" (dict "publicMetrics" true) -}}
{{- end -}}
{{- toYaml (mergeOverwrite (deepCopy .Values.config) $known) -}}
{{- end -}}
