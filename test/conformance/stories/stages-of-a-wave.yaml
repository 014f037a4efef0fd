name: stages-of-a-wave
about: >-
  Within a wave, the kind of the objects determines their order. Objects that others need come first. Instances of a
  type that the component itself provides come last, when the webhooks of the operator run.
steps:
- do: everything in one wave, the instance first in the file
  components:
    c:
      manifests: |
        apiVersion: GROUP/v1
        kind: Widget
        metadata: {name: w}
        spec: {level: 1}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: operator}
        spec:
          selector: {matchLabels: {app: operator}}
          template:
            metadata: {labels: {app: operator}, annotations: {cluster.test/ready-after: 1s}}
            spec: {serviceAccountName: operator, containers: [{name: main, image: "example.invalid/operator:1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: operator}
        spec: {selector: {app: operator}, ports: [{port: 443}]}
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: GROUP}
        webhooks:
        - name: widgets.GROUP
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Ignore
          rules: [{apiGroups: [GROUP], apiVersions: [v1], resources: [widgets], operations: [CONNECT]}]
          clientConfig: {service: {namespace: NAMESPACE, name: operator}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: settings}
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: operator}
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.GROUP}
        spec:
          group: GROUP
          scope: Namespaced
          names: {kind: Widget, plural: widgets}
          versions:
          - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
  expect:
    order:
    - [CustomResourceDefinition/widgets.GROUP is ready, ServiceAccount/operator appears]
    - ConfigMap/settings appears
    - Service/operator appears
    - Deployment/operator appears
    - Deployment/operator is ready
    - Widget/w appears
- do: delete it; the instance is deleted first
  delete: [c]
  expect:
    objects: {}
    order:
    - Widget/w goes
    - [ConfigMap/settings goes, Service/operator goes, Deployment/operator goes, ServiceAccount/operator goes]
