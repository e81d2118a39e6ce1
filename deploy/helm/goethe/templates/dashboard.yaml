{{- include "goethe.completeValues" . -}}
{{- if .Values.dashboard.enabled }}
# Grafana's sidecar finds dashboards by a label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "goethe.name" . }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
    {{- toYaml .Values.dashboard.labels | nindent 4 }}
data:
  goethe.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
