{{- include "goethe.completeValues" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "goethe.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- if not .Values.postgres.secretName }}
    # Members among themselves.
    - from:
        - podSelector:
            matchLabels:
              {{- include "goethe.selector" . | nindent 14 }}
      ports:
        - port: peer
        - port: grpc
    {{- end }}
    {{- with .Values.networkPolicy.clients }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - port: grpc
        - port: http
    {{- end }}
    {{- if .Values.networkPolicy.metrics }}
    - from:
        {{- toYaml .Values.networkPolicy.metrics | nindent 8 }}
      ports:
        - port: http
    {{- else if .Values.serviceMonitor.enabled }}
    # The pods of the Prometheus operator, in any namespace.
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: http
    {{- end }}
    {{- if .Values.backup.enabled }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "goethe.backupSelector" . | nindent 14 }}
      ports:
        - port: grpc
    {{- end }}
  egress:
    {{- if not .Values.postgres.secretName }}
    - to:
        - podSelector:
            matchLabels:
              {{- include "goethe.selector" . | nindent 14 }}
      ports:
        - port: 1337
        - port: 1339
    {{- end }}
    # DNS.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    {{- if dig "bucket" "url" "" .Values.config }}
    # The server of the bucket.
    - ports:
        {{- $endpoint := urlParse (dig "bucket" "endpoint" "" .Values.config) }}
        {{- $named := regexFind ":[0-9]+$" $endpoint.host | trimPrefix ":" | default (ternary "80" "" (eq $endpoint.scheme "http")) }}
        {{- range append (toStrings .Values.bucket.ports) $named | compact | uniq }}
        - port: {{ . }}
        {{- end }}
    {{- if not .Values.bucket.secretName }}
    # STS, which exchanges a web identity for credentials.
    - ports:
        - port: 443
    # The agent of EKS Pod Identity, and the metadata service if the settings allow it.
    - to:
        - ipBlock:
            cidr: 169.254.170.23/32
        - ipBlock:
            cidr: fd00:ec2::23/128
        {{- if dig "bucket" "instanceRole" false .Values.config }}
        - ipBlock:
            cidr: 169.254.169.254/32
        - ipBlock:
            cidr: fd00:ec2::254/128
        {{- end }}
      ports:
        - port: 80
    {{- end }}
    {{- end }}
    {{- if not .Values.postgres.secretName }}
    # The API server, which no selector can name.
    - ports:
        {{- range .Values.networkPolicy.apiServerPorts }}
        - port: {{ . }}
        {{- end }}
    {{- else }}
    # The database.
    - ports:
        {{- range .Values.postgres.ports }}
        - port: {{ . }}
        {{- end }}
    {{- if dig "auth" "jwt" "" .Values.config }}
    # The issuer of tokens, for its keys.
    - ports:
        - port: 443
    {{- end }}
    {{- end }}
{{- end }}
