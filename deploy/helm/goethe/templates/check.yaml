{{- include "goethe.completeValues" . -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "goethe.name" .) }}
{{- if dig "postgres" "url" "" .Values.config }}
{{- fail "config.postgres.url would put the password into a ConfigMap: keep the address in a Secret, and set postgres.secretName" }}
{{- end }}
{{- if .Values.postgres.secretName }}
{{- if $set }}
{{- fail "This release is a cluster, and an upgrade would not move its events to PostgreSQL. Move the log as docs/4-deploy/moving.md says, and install a new release" }}
{{- end }}
{{- if and (not .Values.insecure) (or (not .Values.tls.secretName) (not .Values.config.auth)) }}
{{- fail "The server would not start: set tls.secretName and config.auth, or set insecure: true if something else controls who reaches it" }}
{{- end }}
{{- range $name, $value := dict "members.secretName" .Values.members.secretName "members.tlsSecretName" .Values.members.tlsSecretName "members.minInSync" .Values.members.minInSync "memberServices.enabled" .Values.memberServices.enabled "bucket.secretName" .Values.bucket.secretName }}
{{- if $value }}
{{- fail (printf "%s does not apply to servers on PostgreSQL: remove it" $name) }}
{{- end }}
{{- end }}
{{- range $name, $_ := pick .Values.config "data" "durability" "queueBytesMax" "trustClock" "bucket" "disk" "cluster" }}
{{- fail (printf "config.%s does not apply to servers on PostgreSQL: remove it" $name) }}
{{- end }}
{{- else }}
{{- if lookup "apps/v1" "Deployment" .Release.Namespace (include "goethe.name" .) | dig "spec" "selector" "matchLabels" "app.kubernetes.io/name" "" | eq "goethe" }}
{{- fail "This release serves a log in PostgreSQL, and without postgres.secretName it would become an empty cluster: set that value again" }}
{{- end }}
{{- if .Values.config.postgres }}
{{- fail "config.postgres needs the address of a database: set postgres.secretName" }}
{{- end }}
{{- if and $set (ne $set.spec.podManagementPolicy "OrderedReady") }}
{{- fail (printf "The StatefulSet %s has another podManagementPolicy, which Kubernetes does not change. Delete the StatefulSet without its pods, and upgrade again: kubectl -n %s delete statefulset %s --cascade=orphan" $set.metadata.name .Release.Namespace $set.metadata.name) }}
{{- end }}
{{- if and (not .Values.insecure) (or (not .Values.tls.secretName) (not .Values.members.tlsSecretName) (not .Values.config.auth)) }}
{{- fail "The server would not start: set tls.secretName, members.tlsSecretName and config.auth, or say insecure: true where something else sees to who reaches it" }}
{{- end }}
{{- if and (hasPrefix "file:" (dig "bucket" "url" "" .Values.config)) (not .Values.extraVolumeMounts) }}
{{- fail "config.bucket.url names a directory, but the members share none: use s3://BUCKET/PREFIX, or add extraVolumeMounts" }}
{{- end }}
{{- if or (eq (dig "durability" "" .Values.config) "bucket") (dig "bucket" "replica" false .Values.config) }}
{{- fail "The server would not start: the chart installs a cluster, which has neither config.durability bucket nor config.bucket.replica" }}
{{- end }}
{{- end }}
