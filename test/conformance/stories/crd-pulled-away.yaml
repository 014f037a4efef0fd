name: crd-pulled-away
about: >-
  Somebody deletes a type of the component. The plan reports that the instances are lost. The apply waits for the
  deletion, and recreates the type and the instance.
steps:
- do: install
  components:
    c:
      manifests: &both |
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
        metadata: {name: w}
        spec: {level: 1}
- do: the type and its instances no longer exist
  others:
  - delete: CustomResourceDefinition/widgets.GROUP
  components:
    c: {manifests: *both}
  expect:
    components: {c: {plan: 2 to create, warnings: [was deleted outside Terraform, widgets.GROUP, it no longer exists]}}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c, uid: new}
      Widget/w: {owner: c, uid: new}
- do: the type is being deleted, and somebody's instance keeps it for a while
  others:
  - create: |
      apiVersion: GROUP/v1
      kind: Widget
      metadata: {name: foreign, finalizers: [example.org/keep]}
  - {delete: CustomResourceDefinition/widgets.GROUP, no_wait: true}
  components:
    c: {manifests: *both}
  meanwhile:
  - when: component c is planned
    others:
    - {edit: Widget/foreign, patch: {metadata: {finalizers: null}}}
  expect:
    components: {c: {warnings: [was deleted outside Terraform, widgets.GROUP, is being deleted, customresourcecleanup]}}
    objects:
      CustomResourceDefinition/widgets.GROUP: {owner: c, uid: new}
      Widget/w: {owner: c, uid: new}
- do: an object is deleted during the wait
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: slow}
        spec:
          selector: {matchLabels: {app: slow}}
          template:
            metadata: {labels: {app: slow}, annotations: {cluster.test/ready-after: 2s}}
            spec: {containers: [{name: main, image: "example.invalid/slow:1"}]}
  meanwhile:
  - when: Deployment/slow appears
    others:
    - {delete: Deployment/slow, no_wait: true}
  expect:
    components: {c: {inventory: {Deployment/slow: Ready}}}
    objects:
      Deployment/slow: {owner: c}
    order:
    - Deployment/slow appears
    - Deployment/slow goes
    - Deployment/slow appears
    - Widget/w goes
