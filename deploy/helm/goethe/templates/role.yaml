{{- include "goethe.completeValues" . -}}
{{- if not .Values.postgres.secretName }}
# What a member asks of the API server, and nothing else.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
rules:
  # The record of the cluster.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [{{ include "goethe.name" . }}]
    verbs: [get, list, watch, update]
  # RBAC cannot say which name an object may be created with: when it decides, there is none.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  # Who the members are.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
{{- end }}
