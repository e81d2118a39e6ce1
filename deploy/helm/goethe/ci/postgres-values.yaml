# To try servers on PostgreSQL. They use no TLS, and serve everybody whom the NetworkPolicy lets in.
replicas: 2
postgres:
  secretName: goethe-postgres
insecure: true
antiAffinity: preferred
