name: reconcile-on-object-change
about: >-
  This is the default. An object is written when its manifest changes, or when somebody changes a field of the
  manifest in the cluster. Other changes of the component do not write it.
steps:
- do: two ConfigMaps
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: a}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: b}
        data: {k: v}
- do: only the component changes
  components:
    c: {values: {level: 1}}
  expect:
    objects:
      ConfigMap/a: {owner: c, uid: same, written: false}
      ConfigMap/b: {owner: c, uid: same, written: false}
- do: the manifest of b changes
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: a}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: b}
        data: {k: v2}
  expect:
    components: {c: {plan: 1 to update}}
    objects:
      ConfigMap/a: {owner: c, uid: same, written: false}
      ConfigMap/b: {owner: c, uid: same, written: true, data: {k: v2}}
- do: somebody edits a; the plan shows it, and the apply resets it
  others:
  - edit: ConfigMap/a
    patch: {data: {k: hacked}}
  components:
    c: {}
  expect:
    components: {c: {plan: 1 to update}}
    objects:
      ConfigMap/a: {owner: c, uid: same, data: {k: v}}
      ConfigMap/b: {owner: c, uid: same, written: false}
- do: somebody deletes b; the plan shows it, and the apply recreates it
  others:
  - delete: ConfigMap/b
  components:
    c: {}
  expect:
    components: {c: {plan: 1 to create}}
    objects:
      ConfigMap/a: {owner: c, uid: same, written: false}
      ConfigMap/b: {owner: c, uid: new, data: {k: v2}}
    order: [ConfigMap/b goes, ConfigMap/b appears]
