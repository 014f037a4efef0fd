name: additional-managed-types
about: >-
  An operator can install its types itself. With additional_managed_types, their instances are applied last and
  deleted first. Instances of others block the deletion of the component.
before: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.GROUP}
  spec:
    group: GROUP
    scope: Namespaced
    names: {kind: Widget, plural: widgets}
    versions:
    - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
steps:
- do: the operator and an instance of its type
  components:
    c:
      additional_managed_types: ["*.GROUP"]
      manifests: |
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: own}
        spec: {level: 1}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: operator}
        spec:
          selector: {matchLabels: {app: operator}}
          template:
            metadata: {labels: {app: operator}, annotations: {cluster.test/ready-after: 1s}}
            spec: {containers: [{name: main, image: "example.invalid/operator:1"}]}
  expect:
    order:
    - Deployment/operator appears
    - [Deployment/operator is ready, Widget/own appears]
- do: somebody creates an instance; delete the component
  others:
  - create: "{apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign}}"
  delete: [c]
  expect:
    components: {c: {error: [Widget.GROUP, NAMESPACE/foreign, Nothing was deleted]}}
    objects:
      Deployment/operator: {owner: c, uid: same, written: false}
      Widget/own: {owner: c, uid: same, written: false}
      Widget/foreign: {owner: none}
- do: the instance is deleted; delete the component
  others:
  - delete: Widget/foreign
  delete: [c]
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: none, uid: same}
    order:
    - Widget/foreign goes
    - Widget/own goes
    - Deployment/operator goes
