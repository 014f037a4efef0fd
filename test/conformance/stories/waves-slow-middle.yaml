name: waves-slow-middle
about: >-
  A wave starts only when all objects of the previous waves are ready. The order is the one that the API server
  reports.
steps:
- do: three waves, written in reverse order; the pods of the middle one take 2 s to become ready
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: last, annotations: {terraform-provider-component/apply-order: "10"}}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: middle}
        spec:
          replicas: 2
          selector: {matchLabels: {app: middle}}
          template:
            metadata: {labels: {app: middle}, annotations: {cluster.test/ready-after: 2s}}
            spec: {containers: [{name: main, image: "example.invalid/middle:1"}]}
        ---
        apiVersion: batch/v1
        kind: Job
        metadata: {name: first, annotations: {terraform-provider-component/apply-order: "-5"}}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.invalid/first:1"}]}}}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: beside-middle}
        spec: {selector: {app: middle}, ports: [{port: 80}]}
  expect:
    components:
      c:
        plan: 4 to create
        inventory: {Job/first: Ready, Deployment/middle: Ready, Service/beside-middle: Ready, ConfigMap/last: Ready}
    order:
    - Job/first appears
    - Job/first is ready
    - [Deployment/middle appears, Service/beside-middle appears]
    - Deployment/middle is ready
    - ConfigMap/last appears
