# The values of the chart's first release. Nobody edits them.
replicas: 3
image:
  repository: registry.example.com/goethe
  tag: ''
  pullPolicy: IfNotPresent
imagePullSecrets: []
insecure: false
tls:
  secretName: ''
members:
  secretName: ''
  tlsSecretName: ''
  minInSync: 0
config:
  shutdown:
    deadlineMs: 20s
terminationGracePeriodSeconds: 60
storage:
  size: 20Gi
  className: ''
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 2Gi
service:
  type: ClusterIP
  annotations: {}
serviceAccount:
  annotations: {}
antiAffinity: required
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
nodeSelector: {}
tolerations: []
priorityClassName: ''
podAnnotations: {}
podLabels: {}
networkPolicy:
  enabled: true
  clients:
    - podSelector:
        matchLabels:
          goethe-client: 'true'
  metrics: []
  apiServerPorts: [443, 6443]
serviceMonitor:
  enabled: false
  labels: {}
  interval: 30s
