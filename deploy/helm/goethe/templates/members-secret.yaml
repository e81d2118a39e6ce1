{{- include "goethe.completeValues" . -}}
{{- if not (or .Values.members.secretName .Values.postgres.secretName) }}
{{- $name := include "goethe.membersSecret" . }}
{{- $there := lookup "v1" "Secret" .Release.Namespace $name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  {{- if $there }}
  secret: {{ index $there.data "secret" }}
  {{- else }}
  secret: {{ randAlphaNum 48 | b64enc }}
  {{- end }}
{{- end }}
