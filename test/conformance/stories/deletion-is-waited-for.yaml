name: deletion-is-waited-for
about: >-
  The apply waits for an object that somebody is deleting, and then recreates it. Applying the manifest to the
  terminating object would not count as a success.
steps:
- do: a ConfigMap
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "1"}
- do: somebody deletes it, and a finalizer keeps it; the manifest changes
  others:
  - edit: ConfigMap/x
    patch: {metadata: {finalizers: [GROUP/hold]}}
  - delete: ConfigMap/x
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
  ready_timeout: 3s
  expect:
    components: {c: {status: Error, error: [ConfigMap/NAMESPACE/x, GROUP/hold]}}
    objects:
      ConfigMap/x: {owner: c, uid: same, terminating: true, finalizers: [GROUP/hold], data: {k: "1"}}
- do: apply again, with a first wave of another object; when that exists, the finalizer is removed
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: first, annotations: {terraform-provider-component/apply-order: "-1"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
  meanwhile:
  - when: ConfigMap/first appears
    others:
    - edit: ConfigMap/x
      patch: {metadata: {finalizers: null}}
  expect:
    objects:
      ConfigMap/first: {owner: c}
      ConfigMap/x: {owner: c, uid: new, data: {k: "2"}}
    order: [ConfigMap/first appears, ConfigMap/x goes, ConfigMap/x appears]
- do: somebody deletes it again while its manifest stays; an earlier wave gets an object
  others:
  - edit: ConfigMap/x
    as: other
    patch: {metadata: {finalizers: [GROUP/hold]}}
  - delete: ConfigMap/x
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: first, annotations: {terraform-provider-component/apply-order: "-1"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: earlier, annotations: {terraform-provider-component/apply-order: "-2"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
  ready_timeout: 15s
  meanwhile:
  - when: ConfigMap/earlier appears
    others:
    - edit: ConfigMap/x
      patch: {metadata: {finalizers: null}}
  expect:
    objects:
      ConfigMap/first: {owner: c, uid: same, written: false}
      ConfigMap/earlier: {owner: c}
      ConfigMap/x: {owner: c, uid: new, data: {k: "2"}}
    order: [ConfigMap/earlier appears, ConfigMap/x goes, ConfigMap/x appears]
