package acceptance

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// mishapChart is a database. Its webhook has no rules, and outlives the namespace. Its post-delete hook needs the
// ServiceAccount of an install hook.
const mishapChart = `
-- chart/Chart.yaml --
{apiVersion: v2, name: database, version: 1.0.0}
-- chart/templates/secrets.yaml --
{{- $former := lookup "v1" "Secret" .Release.Namespace "login" }}
apiVersion: v1
kind: Secret
metadata:
  name: login
  {{- if .Values.keepsLogin }}
  annotations: {helm.sh/resource-policy: keep}
  {{- end }}
data:
  password: {{ if $former }}{{ $former.data.password }}{{ else }}{{ randAlphaNum 24 | b64enc }}{{ end }}
{{- $ca := genCA "ca" 365 }}
{{- $server := genSignedCert "db" nil (list "db") 365 $ca }}
---
apiVersion: v1
kind: Secret
metadata: {name: tls}
data: {tls.crt: "{{ $server.Cert | b64enc }}", tls.key: "{{ $server.Key | b64enc }}"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: NAMESPACE}
webhooks:
- name: db.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {caBundle: "{{ $ca.Cert | b64enc }}", service: {namespace: NAMESPACE, name: db}}
-- chart/templates/database.yaml --
{{- $claim := "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}" }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 1
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata:
      labels: {app: db}
      {{- if .Values.broken }}
      annotations: {cluster.test/fail: image-pull}
      {{- end }}
    spec:
      containers:
      - name: db
        image: registry.example/db:{{ .Values.version }}
        envFrom: [{secretRef: {name: login}}]
        volumeMounts: [{name: data, mountPath: /data}]
{{- if eq .Values.storage "template" }}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {{ $claim }}}]
{{- else if eq .Values.storage "manifest" }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0}, spec: {{ $claim }}}
{{- else }}
      volumes: [{name: data, emptyDir: {}}]
{{- end }}
-- chart/templates/hooks.yaml --
{apiVersion: v1, kind: ServiceAccount, metadata: {name: setup, annotations: {helm.sh/hook: pre-install}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: "registry.example/job:1"}]}}}
{{- if .Values.cleansUp }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: cleanup, annotations: {helm.sh/hook: post-delete}}
spec: {template: {spec: {restartPolicy: Never, serviceAccountName: setup, containers: [{name: job, image: "registry.example/job:1"}]}}}
{{- end }}
`

const (
	mishapLogin       = "Secret/NAMESPACE/login"
	mishapCertificate = "Secret/NAMESPACE/tls"
	mishapWebhook     = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE"
	mishapDatabase    = "StatefulSet.apps/NAMESPACE/db"
	mishapClaim       = "PersistentVolumeClaim/NAMESPACE/data-db-0"
	mishapRecord      = "Secret/NAMESPACE/component.web"
	mishapClient      = "ConfigMap/NAMESPACE-client/client"

	// The component web has the first address until a rename.
	firstAddress, secondAddress, clientAddress = "component.web", "component.shop", "component.client"
)

// mishapConfig is what the user changes in the configuration.
type mishapConfig struct {
	address string
	moved   bool
	version int
	// broken lets the database's pod fail.
	broken bool
	// suspend and stopped hold for both components.
	suspend, stopped bool
	// independent takes the dependency from the client.
	independent      bool
	skipsDeleteHooks bool
}

// setUp writes the chart, and creates the namespaces.
func (h *mishapHistory) setUp() {
	h.files(mishapChart)
	h.file("chart/values.yaml", fmt.Sprintf("{version: 1, broken: false, storage: %s, keepsLogin: %t, cleansUp: %t}",
		h.details.storage, h.details.keepsLogin, h.details.cleansUp))
	h.makeNamespace()
	h.create(h.manifests("{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-client}}")[0])

	webhooks, name := h.resource(mishapWebhook)
	records, _ := h.resource("Secret/NAMESPACE-client/x")
	h.Cleanup(func() {
		ctx := context.WithoutCancel(h.ctx)
		if err := webhooks.Delete(ctx, name, metav1.DeleteOptions{}); !apierrors.IsNotFound(err) {
			h.succeeds(err)
		}
		h.succeeds(records.DeleteCollection(ctx, metav1.DeleteOptions{}, metav1.ListOptions{}))
	})
}

func (h *mishapHistory) writeConfig() {
	c := h.config
	common := ""
	if c.suspend {
		common += "\n  suspend = true"
	}
	if c.stopped {
		common += "\n  stopped = true"
	}
	if c.skipsDeleteHooks {
		common += "\n  skip_delete_hooks = true"
	}
	onNotReady, dependency, moved := "error", c.address+".id", ""
	if h.plot.rollback {
		onNotReady = "rollback"
	}
	if c.independent {
		dependency = ""
	}
	if c.moved {
		moved = fmt.Sprintf("moved {\n  from = %s\n  to   = %s\n}", firstAddress, secondAddress)
	}

	h.file("main.tf", fmt.Sprintf(`
resource "component" %q {
  name                = "web"
  namespace           = "NAMESPACE"
  source              = { helm_chart = { path = "./chart" } }
  values              = { version = %d, broken = %t }
  on_not_ready        = %q
  pod_failure_timeout = "1s"
  ready_timeout       = "1m"%s
}

resource "component" "client" {
  name          = "client"
  namespace     = "NAMESPACE-client"
  source        = { files = { "a.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: client}}" } }
  dependencies  = [%s]
  ready_timeout = "1m"%[5]s
}
%[7]s
`, c.address[len("component."):], c.version, c.broken, onNotReady, common, dependency, moved))
}
