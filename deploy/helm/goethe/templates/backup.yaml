{{- include "goethe.completeValues" . -}}
{{- if .Values.backup.enabled }}
{{- $name := printf "%s-backup" (include "goethe.name" .) }}
# `goethe backup` writes what is new into a file of its own each time.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  # Two at a time would write the same events twice.
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels:
            {{- include "goethe.backupSelector" . | nindent 12 }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          {{- with .Values.imagePullSecrets }}
          imagePullSecrets:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: backup
              image: {{ include "goethe.image" . }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              args: [backup, /backups/, --since-last]
              env:
                - name: GOETHE_SERVER
                  value: goethe://{{ include "goethe.name" . }}.{{ .Release.Namespace }}.svc:1337
                {{- if .Values.tls.secretName }}
                - name: GOETHE_TLS_CA
                  value: /etc/goethe/tls/ca.crt
                {{- end }}
                {{- with .Values.backup.tokenSecretName }}
                - name: GOETHE_TOKEN
                  valueFrom:
                    secretKeyRef:
                      name: {{ . }}
                      key: token
                {{- end }}
              resources:
                {{- toYaml .Values.backup.resources | nindent 16 }}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: backups
                  mountPath: /backups
                {{- if .Values.tls.secretName }}
                - name: tls
                  mountPath: /etc/goethe/tls
                  readOnly: true
                {{- end }}
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: {{ .Values.backup.claimName | default $name }}
            {{- if .Values.tls.secretName }}
            - name: tls
              secret:
                secretName: {{ .Values.tls.secretName }}
                items:
                  - key: ca.crt
                    path: ca.crt
            {{- end }}
{{- if not .Values.backup.claimName }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.storage.size }}
{{- end }}
{{- end }}
