name: reconcile-once
about: >-
  An object with the reconcile policy once is created, and then never changed again. Switching to or from this policy
  causes one last update, which the plan shows.
steps:
- do: x has the policy once, y has the default
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, annotations: {terraform-provider-component/reconcile-policy: once}}
        data: {k: "1"}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: y}
        data: {k: "1"}
- do: both change, and somebody edits x
  others:
  - edit: ConfigMap/x
    patch: {data: {k: edited}}
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, annotations: {terraform-provider-component/reconcile-policy: once}}
        data: {k: "2"}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: y}
        data: {k: "2"}
  expect:
    components: {c: {plan: 1 to update}}
    objects:
      ConfigMap/x: {owner: c, uid: same, data: {k: edited}}
      ConfigMap/y: {owner: c, uid: same, written: true, data: {k: "2"}}
- do: x is no longer once, y is
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
        data: {k: "2"}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: y, annotations: {terraform-provider-component/reconcile-policy: once}}
        data: {k: "3"}
  expect:
    components: {c: {plan: 2 to update}}
    objects:
      ConfigMap/x: {owner: c, uid: same, written: true, data: {k: "2"}}
      ConfigMap/y: {owner: c, uid: same, written: true, data: {k: "3"}}
- do: both are once again, and change
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x, annotations: {terraform-provider-component/reconcile-policy: once}}
        data: {k: "4"}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: y, annotations: {terraform-provider-component/reconcile-policy: once}}
        data: {k: "4"}
  expect:
    components: {c: {plan: 1 to update}}
    objects:
      ConfigMap/x: {owner: c, uid: same, written: true, data: {k: "4"}}
      ConfigMap/y: {owner: c, uid: same, written: false, data: {k: "3"}}
