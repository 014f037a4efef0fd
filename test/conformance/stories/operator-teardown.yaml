name: operator-teardown
about: >-
  One component contains an operator, its type, and an instance with a finalizer of the operator. The deletion starts
  with the instance. Everything else stays until the operator has removed the finalizer.
steps:
- do: install; the operator puts its finalizer on the instance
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
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: operator}
        spec:
          selector: {matchLabels: {app: operator}}
          template:
            metadata: {labels: {app: operator}}
            spec: {containers: [{name: main, image: "example.invalid/operator:1"}]}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {level: 1}
  meanwhile:
  - when: Widget/w appears
    others:
    - edit: Widget/w
      as: operator
      patch: {metadata: {finalizers: [GROUP/cleanup]}}
  expect:
    components: {c: {inventory: {CustomResourceDefinition/widgets.GROUP: Ready, Deployment/operator: Ready, Widget/w: Ready}}}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c}
      Deployment/operator: {owner: c}
      Widget/w: {owner: c}
- do: delete it while the operator does nothing
  delete: [c]
  ready_timeout: 3s
  expect:
    components: {c: {error: [Widget.GROUP/NAMESPACE/w, GROUP/cleanup, still terminating]}}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c, uid: same, written: false}
      Deployment/operator: {owner: c, uid: same, written: false}
      Widget/w: {owner: c, uid: same, terminating: true, finalizers: [GROUP/cleanup]}
    order: [Widget/w is terminating]
- do: the operator removes its finalizer; delete again
  others:
  - edit: Widget/w
    as: operator
    patch: {metadata: {finalizers: null}}
  delete: [c]
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
    order:
    - Widget/w goes
    - [Deployment/operator goes, CustomResourceDefinition/widgets.GROUP goes]
- do: install once more
  components:
    c: {}
  meanwhile:
  - when: Widget/w appears
    others:
    - edit: Widget/w
      as: operator
      patch: {metadata: {finalizers: [GROUP/cleanup]}}
- do: delete it; meanwhile, when the instance is terminating, the operator removes its finalizer
  delete: [c]
  meanwhile:
  - when: Widget/w is terminating
    others:
    - edit: Widget/w
      as: operator
      patch: {metadata: {finalizers: null}}
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
    order:
    - Widget/w is terminating
    - Widget/w goes
    - [Deployment/operator goes, CustomResourceDefinition/widgets.GROUP goes]
