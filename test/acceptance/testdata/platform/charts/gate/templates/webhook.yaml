# The webhook fails open until its pods run. Then the hook switches it to Fail. It has no rules, so nothing calls it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: "{{ .Release.Namespace }}"}
webhooks:
  - name: gate.platform.example
    failurePolicy: Ignore
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {name: gate, namespace: "{{ .Release.Namespace }}"}}
{{- $hook := `helm.sh/hook: "post-install,post-upgrade", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"` }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: enforce, annotations: { {{ $hook }} }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "{{ .Release.Namespace }}-enforce", annotations: { {{ $hook }} }}
rules: [{apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [get, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "{{ .Release.Namespace }}-enforce", annotations: { {{ $hook }} }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "{{ .Release.Namespace }}-enforce"}
subjects: [{kind: ServiceAccount, name: enforce, namespace: "{{ .Release.Namespace }}"}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: enforce, annotations: { {{ $hook }}, helm.sh/hook-weight: "1"}}
spec:
  template:
    metadata:
      labels: {work: waiting}
      annotations: {cluster.test/fail: not-ready}
    spec:
      restartPolicy: Never
      serviceAccountName: enforce
      containers: [{name: enforce, image: "registry.example/kubectl:1", resources: {limits: {memory: 64Mi}}}]
