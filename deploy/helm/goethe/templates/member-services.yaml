{{- include "goethe.completeValues" . -}}
{{- if .Values.memberServices.enabled }}
{{- range $index := until (int .Values.replicas) }}
{{- $name := printf "%s-%d" (include "goethe.name" $) $index }}
---
# Clients outside of Kubernetes reach each member by an address of its own.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "goethe.labels" $ | nindent 4 }}
  annotations:
    {{- range $key, $value := $.Values.memberServices.annotations }}
    {{ $key }}: {{ $value | replace "MEMBER" $name | quote }}
    {{- end }}
spec:
  type: {{ $.Values.memberServices.type }}
  selector:
    {{- include "goethe.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $name }}
  ports:
    - name: grpc
      port: 1337
      targetPort: grpc
      appProtocol: grpc
    - name: http
      port: 1338
      targetPort: http
      appProtocol: {{ ternary "https" "http" (ne $.Values.tls.secretName "") }}
{{- end }}
{{- end }}
