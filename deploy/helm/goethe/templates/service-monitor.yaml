{{- include "goethe.completeValues" . -}}
{{- if .Values.serviceMonitor.enabled }}
# Each member by itself: its metrics are its own.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "goethe.selector" . | nindent 6 }}
      app.kubernetes.io/component: members
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- with .Values.serviceMonitor.tokenSecretName }}
      authorization:
        credentials:
          name: {{ . }}
          key: token
      {{- end }}
      {{- if .Values.tls.secretName }}
      scheme: https
      tlsConfig:
        # Prometheus asks each pod by its address, which no certificate names.
        insecureSkipVerify: true
      {{- end }}
{{- end }}
