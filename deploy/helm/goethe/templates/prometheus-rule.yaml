{{- include "goethe.completeValues" . -}}
{{- if .Values.prometheusRule.enabled }}
# Alerts; files/alerts.yaml explains them.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- /* Prometheus names the job after the Service, whose name need not have "goethe" in it. */}}
  {{- $jobs := printf ".*goethe.*|%s-members" (include "goethe.name" .) }}
  {{- .Files.Get "files/alerts.yaml" | replace ".*goethe.*" $jobs | fromYaml | toYaml | nindent 2 }}
{{- end }}
