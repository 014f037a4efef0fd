name: update-replace
about: >-
  The manifest replaces the whole object, except for finalizers.
steps:
- do: create it; the policy is that of the component
  components:
    c:
      update_policy: Replace
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "1", gone: "1"}
  expect:
    objects:
      ConfigMap/x: {owner: c, data: {k: "1", gone: "1"}}
- do: >-
    kubectl and another tool add a key and a finalizer each; then the manifest changes k and drops gone
  others:
  - edit: ConfigMap/x
    as: kubectl-edit
    patch: {data: {byKubectl: "1"}}
  - edit: ConfigMap/x
    as: other
    patch: {data: {byOther: "1"}, metadata: {finalizers: [GROUP/hold]}}
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
  ready_timeout: 30s
  expect:
    components: {c: {plan: 1 to update}}
    objects:
      ConfigMap/x: {owner: c, uid: same, written: true, data: {k: "2"}, finalizers: [GROUP/hold]}
    order: []
- do: the manifest changes the value of a key that another tool has set meanwhile
  others:
  - edit: ConfigMap/x
    as: other
    patch: {data: {k: theirs}}
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "3"}
  expect:
    objects:
      ConfigMap/x: {owner: c, uid: same, written: true, data: {k: "3"}}
