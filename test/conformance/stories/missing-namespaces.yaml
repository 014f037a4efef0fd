name: missing-namespaces
about: >-
  The apply creates missing namespaces of objects, unless the component forbids it. These namespaces do not belong to
  the component, and are not deleted with it.
steps:
- do: DoNotCreate; nobody creates the namespace
  components:
    c:
      missing_namespaces_policy: DoNotCreate
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: here}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: there, namespace: NAMESPACE-there}
  ready_timeout: 3s
  expect:
    components: {c: {error: [NAMESPACE-there], warnings: [NAMESPACE-there]}}
    objects:
      Namespace/NAMESPACE-there: {gone: true}
      ConfigMap/NAMESPACE-there/there: {gone: true}
      ConfigMap/here: {owner: c}
- do: DoNotCreate; somebody creates the namespace while the apply waits
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: first, annotations: {terraform-provider-component/apply-order: "-1"}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: here}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: there, namespace: NAMESPACE-there}
  meanwhile:
  - when: ConfigMap/first appears
    others:
    - create: "{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-there}}"
  expect:
    objects:
      Namespace/NAMESPACE-there: {owner: none}
      ConfigMap/NAMESPACE-there/there: {owner: c}
      ConfigMap/first: {owner: c}
      ConfigMap/here: {owner: c}
- do: Create; another namespace
  components:
    c:
      missing_namespaces_policy: Create
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: here}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: elsewhere, namespace: NAMESPACE-elsewhere}
  expect:
    components: {c: {inventory: {ConfigMap/here: Ready, ConfigMap/NAMESPACE-elsewhere/elsewhere: Ready}}}
    objects:
      Namespace/NAMESPACE-elsewhere: {owner: none}
      ConfigMap/NAMESPACE-elsewhere/elsewhere: {owner: c}
      ConfigMap/here: {owner: c}
- do: delete the component; the namespaces stay
  delete: [c]
  expect:
    objects:
      Namespace/NAMESPACE-there: {uid: same}
      Namespace/NAMESPACE-elsewhere: {uid: same}
      ConfigMap/NAMESPACE-elsewhere/elsewhere: {gone: true}
