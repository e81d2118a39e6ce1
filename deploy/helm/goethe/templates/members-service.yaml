{{- include "goethe.completeValues" . -}}
# All pods, also those that are not ready. Members find each other here, and Prometheus finds each server.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "goethe.name" . }}-members
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
    app.kubernetes.io/component: members
spec:
  clusterIP: None
  # Members find each other in order to become ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "goethe.selector" . | nindent 4 }}
  ports:
    {{- if not .Values.postgres.secretName }}
    # Members look for this name.
    - name: peer
      port: 1339
      targetPort: peer
      appProtocol: tcp
    {{- end }}
    # Clients are sent to the leader by its name.
    - name: grpc
      port: 1337
      targetPort: grpc
      appProtocol: grpc
    # Metrics of members that are not ready, too.
    - name: http
      port: 1338
      targetPort: http
      appProtocol: {{ ternary "https" "http" (ne .Values.tls.secretName "") }}
