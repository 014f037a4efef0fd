name: status-hints
about: >-
  With a status-hint, the author of a manifest describes when an object of a type is ready. The later wave waits for
  that.
steps:
- do: three hints; nobody sets a status
  components:
    c:
      manifests: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.GROUP}
        spec:
          group: GROUP
          scope: Namespaced
          names: {kind: Widget, plural: widgets}
          versions:
          - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: ready, annotations: {terraform-provider-component/status-hint: "has-ready-condition"}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: observed, annotations: {terraform-provider-component/status-hint: "has-observed-generation"}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: conditions, annotations: {terraform-provider-component/status-hint: "conditions=Synced;Healthy"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: after, annotations: {terraform-provider-component/apply-order: "1"}}
  ready_timeout: 3s
  expect:
    components:
      c: {error: [is not ready after, Widget.GROUP/NAMESPACE/ready, Widget.GROUP/NAMESPACE/observed, Widget.GROUP/NAMESPACE/conditions, Synced]}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c}
      Widget/ready: {owner: c}
      Widget/observed: {owner: c}
      Widget/conditions: {owner: c}
- do: their controller sets most of it; one condition is False
  others:
  - edit: Widget/ready
    status: true
    patch: {status: {conditions: [{type: Ready, status: "True"}]}}
  - edit: Widget/observed
    status: true
    patch: {status: {observedGeneration: 1}}
  - edit: Widget/conditions
    status: true
    patch: {status: {conditions: [{type: Synced, status: "True"}, {type: Healthy, status: "False", reason: Sick, message: it has a cold}]}}
  components:
    c: {}
  ready_timeout: 3s
  expect:
    components: {c: {error: [Widget.GROUP/NAMESPACE/conditions, it has a cold]}}
    objects:
      Widget/ready: {owner: c, uid: same, written: false}
      Widget/observed: {owner: c, uid: same, written: false}
      Widget/conditions: {owner: c, uid: same, written: false}
- do: and becomes True
  others:
  - edit: Widget/conditions
    status: true
    patch: {status: {conditions: [{type: Synced, status: "True"}, {type: Healthy, status: "True"}]}}
  components:
    c: {}
  expect:
    objects:
      Widget/ready: {owner: c, uid: same, written: false}
      Widget/observed: {owner: c, uid: same, written: false}
      Widget/conditions: {owner: c, uid: same, written: false}
      ConfigMap/after: {owner: c}
    order: [ConfigMap/after appears]
- do: delete
  delete: [c]
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
