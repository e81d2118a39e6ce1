{{- include "goethe.completeValues" . -}}
{{- if not .Values.postgres.secretName }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "goethe.name" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "goethe.name" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
