name: adoption-if-unowned
about: >-
  The component adopts existing objects without an owner, and refuses those of other owners. This is the default.
before: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: unowned}
  data: {k: theirs, extra: theirs}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: foreign
    labels: {terraform-provider-component/owner-id: somebody}
    annotations: {terraform-provider-component/owner-id: operator.example/shop/web}
  data: {k: theirs}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: leaving, finalizers: [GROUP/hold]}
  data: {k: theirs}
steps:
- do: a missing object is created
  components:
    c:
      adoption_policy: IfUnowned
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: ours
          annotations: {terraform-provider-component/delete-policy: orphan}
        data: {k: v}
  expect:
    components: {c: {plan: 1 to create, inventory: {ConfigMap/ours: Ready}}}
    objects:
      ConfigMap/ours: {owner: c, data: {k: v}}
      ConfigMap/unowned: {owner: none}
      ConfigMap/foreign: {owner: web}
      ConfigMap/leaving: {owner: none}
- do: the component releases it, and removes its own marks from it
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: stays}
  expect:
    objects:
      ConfigMap/ours: {owner: none, uid: same, written: true, data: {k: v}}
      ConfigMap/stays: {owner: c}
      ConfigMap/unowned: {owner: none}
      ConfigMap/foreign: {owner: web}
      ConfigMap/leaving: {owner: none}
- do: the released object has no owner, and is adopted
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: stays}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: ours}
        data: {k: v2}
  expect:
    components: {c: {inventory: {ConfigMap/ours: Ready, ConfigMap/stays: Ready}}}
    objects:
      ConfigMap/ours: {owner: c, uid: same, data: {k: v2}}
      ConfigMap/stays: {owner: c, uid: same, written: false}
      ConfigMap/unowned: {owner: none}
      ConfigMap/foreign: {owner: web}
      ConfigMap/leaving: {owner: none}
- do: the apply waits for an object that is being deleted, and recreates it
  others:
  - delete: ConfigMap/leaving
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: stays}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: leaving}
        data: {k: v}
  ready_timeout: 30s
  meanwhile:
  - when: ConfigMap/leaving is terminating
    others:
    - edit: ConfigMap/leaving
      patch: {metadata: {finalizers: null}}
  expect:
    objects:
      ConfigMap/stays: {owner: c, uid: same, written: false}
      ConfigMap/leaving: {owner: c, uid: new, data: {k: v}}
      ConfigMap/unowned: {owner: none}
      ConfigMap/foreign: {owner: web}
- do: an object without an owner is adopted
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: stays}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: unowned}
        data: {k: v}
  expect:
    components:
      c: {warnings: [ConfigMap/NAMESPACE/unowned]}
    objects:
      ConfigMap/stays: {owner: c, uid: same, written: false}
      ConfigMap/unowned: {owner: c, uid: same, written: true, data: {k: v}}
      ConfigMap/foreign: {owner: web, uid: same, written: false}
- do: an object of another owner is refused
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: stays}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: foreign}
        data: {k: v}
  expect:
    components:
      c: {refused: [ConfigMap/NAMESPACE/foreign, operator.example/shop/web]}
    objects:
      ConfigMap/stays: {owner: c, uid: same, written: false}
      ConfigMap/unowned: {owner: c, uid: same, written: false}
      ConfigMap/foreign: {owner: web, uid: same, written: false}
