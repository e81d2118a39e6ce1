# Everything that is optional, for clients outside of Kubernetes and with the Prometheus operator.
tls:
  secretName: goethe-tls
members:
  secretName: goethe-members
  tlsSecretName: goethe-members-tls
image:
  digest: sha256:0000000000000000000000000000000000000000000000000000000000000000
config:
  shutdown:
    deadlineMs: 20s
  auth:
    tokens:
      # `goethe token` makes a token and this entry. Nobody has a token with this hash.
      - name: operator
        sha256: '0000000000000000000000000000000000000000000000000000000000000000'
        grants:
          - topics: '*'
            rights: [admin]
memberServices:
  enabled: true
  address: MEMBER.goethe.example.org:1337
  annotations:
    external-dns.alpha.kubernetes.io/hostname: MEMBER.goethe.example.org
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: topology.kubernetes.io/zone
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: goethe
extraEnv:
  - name: GOETHE_LOG_LEVEL
    value: warn
serviceMonitor:
  enabled: true
  tokenSecretName: goethe-metrics
prometheusRule:
  enabled: true
dashboard:
  enabled: true
backup:
  enabled: true
  schedule: '15 * * * *'
  tokenSecretName: goethe-backup
