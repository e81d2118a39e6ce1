{{- include "goethe.completeValues" . -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "goethe.name" .) }}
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
