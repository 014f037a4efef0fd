{{- $group := printf "%s.example.com" .Release.Namespace }}
{{- $host := printf "operator.%s.svc" .Release.Namespace }}
{{- $cert := genSelfSignedCert $host nil (list $host) 30 }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.{{ $group }}
spec:
  group: {{ $group }}
  scope: Namespaced
  names: {kind: Database, plural: databases}
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1]
      clientConfig:
        service: {namespace: {{ .Release.Namespace }}, name: operator, path: /convert}
        caBundle: {{ b64enc $cert.Cert }}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, properties: {size: {type: integer}, storageClass: {type: string}, admittedBy: {type: string}}}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
    - name: v2
      served: true
      storage: false
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, properties: {capacity: {type: integer}, storageClass: {type: string}, admittedBy: {type: string}}}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
# It limits the capacity.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ $group }}
webhooks:
  - name: {{ $group }}
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Exact
    rules:
      - {apiGroups: [{{ $group }}], apiVersions: [v2], resources: [databases], operations: [CREATE, UPDATE]}
    clientConfig:
      service: {namespace: {{ .Release.Namespace }}, name: operator, path: /validate}
      caBundle: {{ b64enc $cert.Cert }}
---
# It notes the release of the operator, and misses a Database that comes too early.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ $group }}
webhooks:
  - name: {{ $group }}
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    matchPolicy: Exact
    rules:
      - {apiGroups: [{{ $group }}], apiVersions: [v2], resources: [databases], operations: [CREATE, UPDATE]}
    clientConfig:
      service: {namespace: {{ .Release.Namespace }}, name: operator, path: /mutate}
      caBundle: {{ b64enc $cert.Cert }}
---
apiVersion: v1
kind: Secret
metadata: {name: operator}
type: kubernetes.io/tls
data:
  tls.crt: {{ b64enc $cert.Cert }}
  tls.key: {{ b64enc $cert.Key }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ $group }}}
rules:
  - {apiGroups: [{{ $group }}], resources: [databases, databases/status], verbs: [list, patch]}
  - {apiGroups: [""], resources: [secrets, persistentvolumeclaims], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ $group }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $group }}}
subjects:
  - {kind: ServiceAccount, name: operator, namespace: {{ .Release.Namespace }}}
---
apiVersion: v1
kind: Service
metadata: {name: operator}
spec:
  selector: {app: operator}
  ports: [{port: 443, targetPort: 8443}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      serviceAccountName: operator
      containers:
        - name: main
          image: {{ .Values.busybox }}
          command:
            - sh
            - -c
            - cat /program/* >/tmp/operator && chmod +x /tmp/operator && exec /tmp/operator -group {{ $group }} -version {{ .Values.release }}
          readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 1}
          volumeMounts: [{name: tls, mountPath: /tls}, {name: program, mountPath: /program}]
      volumes:
        - {name: tls, secret: {secretName: operator}}
        - name: program
          projected:
            sources:
              {{- range until (int .Values.parts) }}
              - configMap: {name: program-{{ . }}}
              {{- end }}
