# An example to copy: TLS for clients and between members, callers that are known, one zone for each
# member, metrics for the Prometheus operator. See README.md for the Secrets.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: goethe
resources:
  - ../../base
components:
  # Needs the Prometheus operator; take it out where there is none.
  - ../../components/service-monitor
images:
  - name: goethe
    newName: registry.example.com/goethe
    newTag: 0.15.0
configMapGenerator:
  - name: goethe-config
    behavior: replace
    files:
      - goethe.yaml
patches:
  - path: stateful-set.yaml
  # kubelet checks no names of certificates.
  - target:
      kind: StatefulSet
      name: goethe
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/startupProbe/httpGet/scheme
        value: HTTPS
      - op: replace
        path: /spec/template/spec/containers/0/livenessProbe/httpGet/scheme
        value: HTTPS
      - op: replace
        path: /spec/template/spec/containers/0/readinessProbe/httpGet/scheme
        value: HTTPS
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        value: 100Gi
      - op: add
        path: /spec/volumeClaimTemplates/0/spec/storageClassName
        value: fast
