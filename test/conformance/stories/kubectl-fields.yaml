name: kubectl-fields
about: >-
  The next update removes fields that kubectl has set. Exceptions are finalizers, owner references, CA bundles and the
  annotation of a restart, because others rely on them.
before: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: parent}
steps:
- do: install
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: d}
        spec:
          selector: {matchLabels: {app: d}}
          template:
            metadata: {labels: {app: d}}
            spec: {containers: [{name: main, image: "example.invalid/d:1"}]}
- do: a finalizer, an annotation, a restart and a pause
  others:
  - edit: Deployment/d
    patch: {metadata: {finalizers: [example.org/hold], annotations: {note: by hand}}}
  - edit: Deployment/d
    as: kubectl-rollout
    patch: {spec: {paused: true, template: {metadata: {annotations: {kubectl.kubernetes.io/restartedAt: "2026-01-01T00:00:00Z"}}}}}
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: d}
        spec:
          replicas: 2
          selector: {matchLabels: {app: d}}
          template:
            metadata: {labels: {app: d}}
            spec: {containers: [{name: main, image: "example.invalid/d:1"}]}
  expect:
    components: {c: {warnings: [set by, kubectl-rollout, note, paused]}}
    objects:
      ConfigMap/parent: {owner: none}
      Deployment/d:
        owner: c
        uid: same
        finalizers: [example.org/hold]
        fields:
          metadata.annotations.note: null
          spec.paused: null
          spec.template.metadata.annotations: {kubectl.kubernetes.io/restartedAt: "2026-01-01T00:00:00Z"}
- do: delete the component
  delete: [c]
  meanwhile:
  - when: Deployment/d is terminating
    others:
    - {edit: Deployment/d, patch: {metadata: {finalizers: null}}}
  expect:
    objects:
      ConfigMap/parent: {owner: none}
