{{- include "goethe.completeValues" . -}}
# Drains of nodes take one member at a time, as a majority of three is two.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "goethe.selector" . | nindent 6 }}
