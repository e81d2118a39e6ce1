{{- include "goethe.completeValues" . -}}
{{- $scheme := ternary "HTTPS" "HTTP" (ne .Values.tls.secretName "") }}
{{- $isCluster := not .Values.postgres.secretName }}
apiVersion: apps/v1
kind: {{ ternary "StatefulSet" "Deployment" $isCluster }}
metadata:
  name: {{ include "goethe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "goethe.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  {{- if $isCluster }}
  serviceName: {{ include "goethe.name" . }}-members
  # An update restarts a member only while all others are ready. With Parallel it would not wait for
  # those with a lower number, and the cluster could lose a second member.
  podManagementPolicy: OrderedReady
  updateStrategy:
    {{- toYaml .Values.updateStrategy | nindent 4 }}
  # A member that is ready is in sync; so long it has to stay that before the next one is restarted.
  minReadySeconds: 5
  # A disk is a copy of the log.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  {{- else }}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      {{- if or .Values.affinity (eq .Values.antiAffinity "required") }}
      # An additional pod might find no node, so an old one goes first.
      maxSurge: 0
      maxUnavailable: 1
      {{- else }}
      maxSurge: 1
      maxUnavailable: 0
      {{- end }}
  minReadySeconds: 5
  {{- end }}
  selector:
    matchLabels:
      {{- include "goethe.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "goethe.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # A changed setting restarts the pods one by one.
        goethe.typusomega.io/config: {{ include "goethe.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "goethe.name" . }}
      automountServiceAccountToken: {{ $isCluster }}
      enableServiceLinks: false
      # Giving up the lead takes a moment, and what is under way up to shutdown.deadlineMs.
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      {{- if .Values.affinity }}
      affinity:
        {{- toYaml .Values.affinity | nindent 8 }}
      {{- else if eq .Values.antiAffinity "required" }}
      affinity:
        podAntiAffinity:
          # Two members on one node would be lost together.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "goethe.selector" . | nindent 18 }}
      {{- else if eq .Values.antiAffinity "preferred" }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "goethe.selector" . | nindent 20 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - labelSelector:
            matchLabels:
              {{- include "goethe.selector" $ | nindent 14 }}
          {{- toYaml . | nindent 10 }}
        {{- end }}
      {{- end }}
      containers:
        - name: goethe
          image: {{ include "goethe.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [serve]
          env:
            - name: GOETHE_CONFIG
              value: /etc/goethe/config/goethe.yaml
            {{- if $isCluster }}
            - name: GOETHE_CLUSTER_MEMBER
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Where clients find this very member.
            - name: GOETHE_CLUSTER_ADDRESS
              value: {{ include "goethe.memberAddress" . }}
            {{- else }}
            - name: GOETHE_POSTGRES
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.postgres.secretName | quote }}
                  key: {{ .Values.postgres.secretKey | quote }}
            # Commands in the pod, such as `goethe doctor`, do not read the settings of the server.
            - name: GOETHE_POSTGRES_SCHEMA
              value: {{ dig "postgres" "schema" "goethe" .Values.config | quote }}
            {{- end }}
            {{- if not (or .Values.config.auth .Values.tls.secretName) }}
            {{- $hosts := dig "http" "allowedHosts" list .Values.config }}
            {{- $short := printf "%s.%s" (include "goethe.name" .) .Release.Namespace }}
            # The server cannot tell the short name of its Service from a public host name.
            - name: GOETHE_HTTP_ALLOWED_HOSTS
              value: {{ list $short (join "," $hosts) | compact | join "," | quote }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.bucket.secretName }}
          envFrom:
            - secretRef:
                name: {{ . }}
          {{- end }}
          ports:
            - name: grpc
              containerPort: 1337
            - name: http
              containerPort: 1338
            {{- if $isCluster }}
            - name: peer
              containerPort: 1339
            {{- end }}
          # Listens once the store is open.
          startupProbe:
            httpGet:
              path: /livez
              port: http
              scheme: {{ $scheme }}
            periodSeconds: 2
            timeoutSeconds: 5
            {{- if dig "bucket" "url" "" .Values.config }}
            failureThreshold: {{ div (int .Values.bucket.startSeconds) 2 }}
            {{- else }}
            failureThreshold: 150
            {{- end }}
          livenessProbe:
            httpGet:
              path: /livez
              port: http
              scheme: {{ $scheme }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A member is ready if it leads or is in sync. A server on PostgreSQL is ready if the database answers.
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
              scheme: {{ $scheme }}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop:
              # Until nobody is sent here any more; then SIGTERM hands over.
              exec:
                command: [sleep, '2']
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            {{- if $isCluster }}
            - name: data
              mountPath: /goethe-data
            {{- end }}
            - name: config
              mountPath: /etc/goethe/config
              readOnly: true
            {{- if $isCluster }}
            - name: members
              mountPath: /etc/goethe/members
              readOnly: true
            {{- end }}
            {{- if .Values.tls.secretName }}
            - name: tls
              mountPath: /etc/goethe/tls
              readOnly: true
            {{- end }}
            {{- if .Values.members.tlsSecretName }}
            - name: members-tls
              mountPath: /etc/goethe/members-tls
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ include "goethe.name" . }}-config
        {{- if $isCluster }}
        - name: members
          secret:
            secretName: {{ include "goethe.membersSecret" . }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- if .Values.tls.secretName }}
        - name: tls
          secret:
            secretName: {{ .Values.tls.secretName }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- if .Values.members.tlsSecretName }}
        - name: members-tls
          secret:
            secretName: {{ .Values.members.tlsSecretName }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if $isCluster }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "goethe.selector" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
  {{- end }}
