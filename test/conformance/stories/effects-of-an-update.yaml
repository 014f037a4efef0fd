name: effects-of-an-update
about: >-
  The plan names the tool that has set a field which the apply resets. It also shows what the API server does with a
  field that leaves the manifest.
steps:
- do: install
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
- do: somebody scales, and the image changes
  others:
  - {edit: Deployment/d, as: autoscaler, patch: {spec: {replicas: 5}}}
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
            spec: {containers: [{name: main, image: "example.invalid/d:2"}]}
  expect:
    components: {c: {warnings: [1 object of component NAMESPACE/c was modified outside Terraform, "Deployment.apps/NAMESPACE/d   set by autoscaler:", .spec.replicas]}}
    objects:
      Deployment/d: {owner: c, uid: same, fields: {spec.replicas: 2}}
- do: the number of replicas leaves the manifest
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
            spec: {containers: [{name: main, image: "example.invalid/d:2"}]}
  expect:
    components: {c: {warnings: [1 object of component NAMESPACE/c will get changes that are not in its manifest, ".spec.replicas: 2 -> 1"]}}
    objects:
      Deployment/d: {owner: c, uid: same, fields: {spec.replicas: 1}}
