# The values that the first release lacked, with the defaults of values.yaml. `helm upgrade --reuse-values` does
# not read the new values.yaml, so the templates take them from here.
postgres:
  secretName: ''
  secretKey: url
  ports: [5432, 6432]
image:
  digest: ''
bucket:
  secretName: ''
  ports: [443]
  startSeconds: 3600
memberServices:
  enabled: false
  type: LoadBalancer
  address: MEMBER.goethe.example.org:1337
  annotations: {}
affinity: {}
updateStrategy:
  type: RollingUpdate
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
serviceMonitor:
  tokenSecretName: ''
prometheusRule:
  enabled: false
  labels: {}
dashboard:
  enabled: false
  labels:
    grafana_dashboard: '1'
backup:
  enabled: false
  schedule: '0 * * * *'
  tokenSecretName: ''
  claimName: ''
  storage:
    size: 20Gi
    className: ''
  resources:
    requests:
      cpu: 100m
      memory: 256Mi
