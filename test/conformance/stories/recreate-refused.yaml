name: recreate-refused
about: >-
  With the update policy recreate, an object is deleted only if the API server would accept the new one.
before: |
  apiVersion: v1
  kind: ResourceQuota
  metadata: {name: one-service}
  spec: {hard: {services: "1"}}
steps:
- do: install
  components:
    c:
      update_policy: Recreate
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: d}
        spec:
          selector: {matchLabels: {app: d}}
          template:
            metadata: {labels: {app: d}}
            spec: {containers: [{name: main, image: "example.invalid/d:1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: s}
        spec: {clusterIP: None, selector: {app: d}, ports: [{port: 80}]}
- do: a selector that does not fit the pods
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: d}
        spec:
          selector: {matchLabels: {app: other}}
          template:
            metadata: {labels: {app: d}}
            spec: {containers: [{name: main, image: "example.invalid/d:1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: s}
        spec: {clusterIP: None, selector: {app: d}, ports: [{port: 80}]}
  expect:
    components: {c: {refused: [Deployment.apps/NAMESPACE/d, does not match template]}}
    objects:
      ResourceQuota/one-service: {owner: none}
      Deployment/d: {owner: c, uid: same, written: false}
      Service/s: {owner: c, uid: same, written: false}
- do: another selector that does, and a Service of another kind, though the quota has room for one only
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: d}
        spec:
          selector: {matchLabels: {app: other}}
          template:
            metadata: {labels: {app: other}}
            spec: {containers: [{name: main, image: "example.invalid/d:1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: s}
        spec: {selector: {app: other}, ports: [{port: 80}]}
  expect:
    components: {c: {plan: 2 to update}}
    objects:
      ResourceQuota/one-service: {owner: none}
      Deployment/d: {owner: c, uid: new}
      Service/s: {owner: c, uid: new}
