name: dependency-chain
about: >-
  Each of three components depends on the previous one, and all are applied at the same time. Each waits for its
  dependency. If all are deleted at the same time, they are deleted in reverse order. A single one cannot be deleted
  while others depend on it.
steps:
- do: apply all three at the same time; the first one is slow
  components:
    app:
      dependencies: [NAMESPACE/platform]
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: app}
    platform:
      dependencies: [NAMESPACE/base]
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: platform}
    base:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: base}
        spec:
          selector: {matchLabels: {app: base}}
          template:
            metadata: {labels: {app: base}, annotations: {cluster.test/ready-after: 2s}}
            spec: {containers: [{name: main, image: "example.invalid/base:1"}]}
  expect:
    order:
    - Deployment/base appears
    - Deployment/base is ready
    - ConfigMap/platform appears
    - ConfigMap/app appears
- do: delete only the base
  delete: [base]
  ready_timeout: 3s
  expect:
    components: {base: {error: [cannot be deleted, NAMESPACE/platform]}}
    objects:
      Deployment/base: {owner: base, uid: same, written: false}
      ConfigMap/platform: {owner: platform, uid: same, written: false}
      ConfigMap/app: {owner: app, uid: same, written: false}
- do: delete all at the same time
  delete: [base, platform, app]
  expect:
    objects: {}
    order: [ConfigMap/app goes, ConfigMap/platform goes, Deployment/base goes]
