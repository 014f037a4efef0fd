name: foreign-instance-blocks
about: >-
  Deleting a type would also delete the instances of others. Therefore, such instances block the whole deletion before
  it changes anything. Once they no longer exist, the deletion succeeds.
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
        metadata: {name: own}
        spec: {level: 1}
- do: somebody creates twelve instances; delete the component
  others:
  - create: |
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-01}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-02}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-03}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-04}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-05}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-06}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-07}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-08}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-09}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-10}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-11}}
      ---
      {apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign-12}}
  delete: [c]
  expect:
    components:
      c: {error: [widgets.GROUP, "12 custom resources", NAMESPACE/foreign-01, NAMESPACE/foreign-10, 2 more, Nothing was deleted]}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c, uid: same, written: false}
      Deployment/operator: {owner: c, uid: same, written: false}
      Widget/own: {owner: c, uid: same, written: false}
      Widget/foreign-01: {owner: none}
      Widget/foreign-02: {owner: none}
      Widget/foreign-03: {owner: none}
      Widget/foreign-04: {owner: none}
      Widget/foreign-05: {owner: none}
      Widget/foreign-06: {owner: none}
      Widget/foreign-07: {owner: none}
      Widget/foreign-08: {owner: none}
      Widget/foreign-09: {owner: none}
      Widget/foreign-10: {owner: none}
      Widget/foreign-11: {owner: none}
      Widget/foreign-12: {owner: none}
    order: []
- do: dropping only the type from the manifests is refused as well
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: operator}
        spec:
          selector: {matchLabels: {app: operator}}
          template:
            metadata: {labels: {app: operator}}
            spec: {containers: [{name: main, image: "example.invalid/operator:1"}]}
  expect:
    components:
      c: {warnings: [in the way, NAMESPACE/foreign-01], error: [widgets.GROUP, NAMESPACE/foreign-01]}
- do: the instances are deleted; delete the component
  others:
  - delete: Widget/foreign-01
  - delete: Widget/foreign-02
  - delete: Widget/foreign-03
  - delete: Widget/foreign-04
  - delete: Widget/foreign-05
  - delete: Widget/foreign-06
  - delete: Widget/foreign-07
  - delete: Widget/foreign-08
  - delete: Widget/foreign-09
  - delete: Widget/foreign-10
  - delete: Widget/foreign-11
  - delete: Widget/foreign-12
  delete: [c]
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
