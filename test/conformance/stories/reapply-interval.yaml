name: reapply-interval
about: >-
  An object that is older than its reapply interval is applied again with the next change of the component. That
  removes additions made with kubectl. Additions to a younger object stay.
steps:
- do: old has an interval of 5 s, young that of the component
  components:
    c:
      reapply_interval: 1h
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: old, annotations: {terraform-provider-component/reapply-interval: 5s}}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: young}
        data: {k: v}
- do: somebody adds a key to both; the interval ends, and then the component gets another object
  others:
  - edit: ConfigMap/old
    patch: {data: {added: "1"}}
  - edit: ConfigMap/young
    patch: {data: {added: "1"}}
  - until: ConfigMap/old
    not_written_for: 5s
  components:
    c:
      manifests: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: old, annotations: {terraform-provider-component/reapply-interval: 5s}}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: young}
        data: {k: v}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: another}
  expect:
    components: {c: {plan: "1 to create, 1 to run again"}}
    objects:
      ConfigMap/old: {owner: c, uid: same, data: {k: v}}
      ConfigMap/young: {owner: c, uid: same, data: {k: v, added: "1"}}
      ConfigMap/another: {owner: c}
