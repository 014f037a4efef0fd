name: never-ready
about: >-
  If an object cannot become ready by itself, the error gives the reason. A permanent failure ends the wait
  immediately. Otherwise, the apply waits until the time is over.
steps:
- do: a Deployment exceeds its progress deadline, which is permanent
  components:
    final:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: final}
        spec:
          progressDeadlineSeconds: 1
          selector: {matchLabels: {app: final}}
          template:
            metadata: {labels: {app: final}, annotations: {cluster.test/fail: not-ready}}
            spec: {containers: [{name: main, image: "example.invalid/final:1"}]}
  expect:
    components: {final: {status: Error, error: [failed after, Deployment.apps/NAMESPACE/final, ProgressDeadlineExceeded]}}
- do: an image that does not exist, a crash loop, and no node; none of these is permanent
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: image}
        spec:
          selector: {matchLabels: {app: image}}
          template:
            metadata: {labels: {app: image}, annotations: {cluster.test/fail: image-pull}}
            spec: {containers: [{name: main, image: "example.invalid/image:1"}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: crash}
        spec:
          selector: {matchLabels: {app: crash}}
          template:
            metadata: {labels: {app: crash}, annotations: {cluster.test/fail: crash-loop}}
            spec: {containers: [{name: main, image: "example.invalid/crash:1"}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: node}
        spec:
          selector: {matchLabels: {app: node}}
          template:
            metadata: {labels: {app: node}, annotations: {cluster.test/fail: unschedulable}}
            spec: {containers: [{name: main, image: "example.invalid/node:1"}]}
  ready_timeout: 15s
  expect:
    components:
      c:
        status: Error
        error:
        - is not ready after
        - Deployment.apps/NAMESPACE/image
        - ImagePullBackOff
        - Deployment.apps/NAMESPACE/crash
        - CrashLoopBackOff
        - Deployment.apps/NAMESPACE/node
        - 0/1 nodes are available
- do: the cause is corrected
  components:
    c:
      manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: image}
        spec:
          selector: {matchLabels: {app: image}}
          template:
            metadata: {labels: {app: image}}
            spec: {containers: [{name: main, image: "example.invalid/image:2"}]}
  expect:
    objects:
      Deployment/final: {owner: final}
      Deployment/image: {owner: c, uid: same, written: true}
