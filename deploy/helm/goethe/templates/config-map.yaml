{{- include "goethe.completeValues" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "goethe.name" . }}-config
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
data:
  goethe.yaml: |
    {{- include "goethe.config" . | nindent 4 }}
