name: order-violations
about: >-
  Impossible orders are refused before anything is applied, all of them at once.
steps:
- do: an instance before its type, content before its namespace, a type that is purged, a type deleted before its instance
  components:
    c:
      manifests: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.GROUP, annotations: {terraform-provider-component/apply-order: "1", terraform-provider-component/purge-order: "7"}}
        spec:
          group: GROUP
          scope: Namespaced
          names: {kind: Widget, plural: widgets}
          versions:
          - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: early, annotations: {terraform-provider-component/delete-order: "5"}}
        spec: {level: 1}
        ---
        apiVersion: v1
        kind: Namespace
        metadata: {name: NAMESPACE-more, annotations: {terraform-provider-component/apply-order: "2", terraform-provider-component/purge-order: "3"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: content, namespace: NAMESPACE-more, annotations: {terraform-provider-component/delete-order: "1"}}
  expect:
    components:
      c:
        refused:
        - Widget.GROUP/NAMESPACE/early
        - ConfigMap/NAMESPACE-more/content
        - CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP
        - Namespace/NAMESPACE-more
        - apply-order
        - delete-order
        - purge-order
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
      Namespace/NAMESPACE-more: {gone: true}
