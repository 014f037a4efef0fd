name: dependency-missing
about: >-
  The apply waits for a dependency that does not exist or is not ready, for at most ready_timeout. Then it fails, and
  the error names the dependency. A cycle is refused immediately.
steps:
- do: the dependency does not exist
  components:
    app:
      dependencies: [NAMESPACE/base]
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: app}
  ready_timeout: 2s
  expect:
    components: {app: {error: [NAMESPACE/base], warnings: [NAMESPACE/base]}}
    objects: {}
- do: it exists, and fails
  components:
    base:
      manifests: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: base}
        spec:
          backoffLimit: 0
          template:
            metadata: {annotations: {cluster.test/fail: exit}}
            spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/base:1"}]}
  expect:
    components: {base: {error: [Job.batch/NAMESPACE/base]}}
- do: app is applied again
  components:
    app: {}
  ready_timeout: 2s
  expect:
    components: {app: {error: [NAMESPACE/base]}}
    objects:
      Job/base: {owner: base}
- do: base is repaired, and now depends on app
  components:
    base:
      dependencies: [NAMESPACE/app]
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: base}
  expect:
    components: {base: {refused: [depends on itself, NAMESPACE/app]}}
- do: without the cycle, both at the same time
  components:
    base: {dependencies: []}
    app: {}
  expect:
    objects:
      ConfigMap/base: {owner: base}
      ConfigMap/app: {owner: app}
