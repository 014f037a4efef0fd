name: type-gets-a-field
about: >-
  A type gets a new field, and an instance uses it in the same apply. The plan cannot test the instance, and says so.
  Therefore, the instance is in another component that is applied later.
steps:
- do: install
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
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {old: {type: string}}}}}}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {old: a}
- do: a field that the type does not have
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
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {old: {type: string}}}}}}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {old: a, young: b}
  expect:
    components: {c: {refused: [Widget.GROUP/NAMESPACE/w, .spec.young]}}
- do: the type gets it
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
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {old: {type: string}, young: {type: string}}}}}}}
        ---
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {old: a, young: b}
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c, uid: same, written: true}
      Widget/w: {owner: c, uid: same, written: true, fields: {spec: {old: a, young: b}}}
