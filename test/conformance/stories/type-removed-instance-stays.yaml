name: type-removed-instance-stays
about: >-
  A type that asks for its deletion cannot leave the component while an instance of the type stays.
steps:
- do: install
  components:
    c:
      manifests: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.GROUP, annotations: {terraform-provider-component/delete-policy: delete}}
        spec:
          group: GROUP
          scope: Namespaced
          names: {kind: Widget, plural: widgets}
          versions:
          - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {level: 1}
- do: drop only the type
  components:
    c:
      manifests: |
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {level: 1}
  expect:
    components: {c: {refused: [widgets.GROUP, NAMESPACE/w]}}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c, uid: same, written: false}
      Widget/w: {owner: c, uid: same, written: false}
- do: drop both
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: x}
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
      ConfigMap/x: {owner: c}
    order:
    - ConfigMap/x appears
    - Widget/w goes
    - CustomResourceDefinition/widgets.GROUP goes
