name: foreign-instance-skipped
about: >-
  With skip_safeguards, a type is deleted together with the instances of others. An orphaned type alone does not block
  a deletion.
steps:
- do: the type is orphaned at deletion; somebody uses it
  components:
    keeps:
      manifests: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.GROUP, annotations: {terraform-provider-component/delete-policy: orphan}}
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
- do: delete it
  others:
  - create: "{apiVersion: GROUP/v1, kind: Widget, metadata: {name: foreign}}"
  delete: [keeps]
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: none, uid: same, written: true}
      Widget/foreign: {owner: none}
- do: another component adopts the type, its annotation says delete
  components:
    takes:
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
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: takes, uid: same}
      Widget/foreign: {owner: none}
- do: delete it with the safeguards
  delete: [takes]
  expect:
    components: {takes: {error: [widgets.GROUP, NAMESPACE/foreign]}}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: takes, uid: same}
      Widget/foreign: {owner: none}
- do: turn the safeguards off
  components:
    takes: {skip_safeguards: true}
- do: delete it without them
  delete: [takes]
  expect:
    objects:
      CustomResourceDefinition/widgets.GROUP: {gone: true}
