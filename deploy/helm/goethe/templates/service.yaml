{{- include "goethe.completeValues" . -}}
# Where clients begin: any member that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
    app.kubernetes.io/component: clients
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "goethe.selector" . | nindent 4 }}
  ports:
    - name: grpc
      port: 1337
      targetPort: grpc
      appProtocol: grpc
    - name: http
      port: 1338
      targetPort: http
      appProtocol: {{ ternary "https" "http" (ne .Values.tls.secretName "") }}
