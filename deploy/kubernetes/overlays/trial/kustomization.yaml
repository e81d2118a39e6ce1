# To try it: also on one node, and in the clear for whoever the NetworkPolicy lets in. See README.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: goethe
resources:
  - ../../base
images:
  - name: goethe
    newName: registry.example.com/goethe
    newTag: 0.15.0
patches:
  - target:
      kind: StatefulSet
      name: goethe
    patch: |
      # Without it the server does not listen beyond its pod: it has neither TLS nor callers that it knows.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: GOETHE_INSECURE
          value: 'true'
      # The server cannot tell the short name of its Service from a public host name.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: GOETHE_HTTP_ALLOWED_HOSTS
          value: goethe.$(POD_NAMESPACE)
      # A node may be all there is.
      - op: remove
        path: /spec/template/spec/affinity
      - op: replace
        path: /spec/template/spec/containers/0/resources/requests
        value:
          cpu: 100m
          memory: 512Mi
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        value: 2Gi
