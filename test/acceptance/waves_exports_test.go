package acceptance

import (
	"context"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// operateDatabases plays an operator until the test ends: each Database gets an address and a Secret
// with a password.
func (s *story) operateDatabases() {
	ctx, cancel := context.WithCancel(s.ctx)
	databases := s.cluster.Dynamic.Resource(schema.GroupVersionResource{Group: s.group, Version: "v1", Resource: "databases"}).
		Namespace(s.namespace)
	secrets := s.cluster.Dynamic.Resource(schema.GroupVersionResource{Version: "v1", Resource: "secrets"}).Namespace(s.namespace)
	var over sync.WaitGroup
	over.Go(func() {
		tick := time.NewTicker(50 * time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
			live, err := databases.Get(ctx, "db", metav1.GetOptions{})
			if err != nil || live.Object["status"] != nil {
				continue
			}
			secret := &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "db-password"},
				"stringData": map[string]any{"password": "x"},
			}}
			// The next round repeats what fails.
			_, _ = secrets.Create(ctx, secret, metav1.CreateOptions{})
			_, _ = databases.Patch(ctx, "db", types.MergePatchType, []byte(`{"status": {"address": "10.0.0.1"}}`),
				metav1.PatchOptions{FieldManager: "operator"})
		}
	})
	s.Cleanup(func() {
		cancel()
		over.Wait()
	})
}

// One apply installs the type of an operator, an instance, and an application in another component that
// needs the address and the password. Conditions, dependencies and objects of others hold it back.
func TestAccComponentValuesFlow(t *testing.T) {
	testneed.In(t, testneed.LongRaces)
	testneed.Slow(t)
	s := newStory(t, "flow")
	s.files(`
-- database/database.yaml --
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases.GROUP}
spec:
  group: GROUP
  scope: Namespaced
  names: {kind: Database, plural: databases, singular: database}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
{apiVersion: GROUP/v1, kind: Database, metadata: {name: db, namespace: NAMESPACE}, spec: {size: 1}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: inside, annotations: {terraform-provider-component/apply-order: "1"}},
  data: {host: "${address}"}}
-- app/app.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {host: "${HOST}"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db-password, annotations: {terraform-provider-component/reconcile-policy: never}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: topic, annotations: {terraform-provider-component/reconcile-policy: if-absent}},
  data: {partitions: "6"}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
  annotations:
    terraform-provider-component/ready-when: "object.status.availableReplicas == 1"
    config.kubernetes.io/depends-on: /namespaces/NAMESPACE/ConfigMap/settings, /namespaces/NAMESPACE/Secret/db-password
spec:
  selector: {matchLabels: {a: app}}
  template:
    metadata: {labels: {a: app}}
    spec:
      containers: [{name: app, image: "registry.example/app:1",
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db-password, key: password}}}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: exporter, annotations: {cluster.test/fail: not-ready}}
spec: {containers: [{name: x, image: "registry.example/exporter:1"}]}
-- main.tf --
resource "component" "database" {
  name      = "database"
  namespace = "NAMESPACE"
  source    = { directory = "./database" }
  export    = { address = { object = "Database.GROUP/NAMESPACE/db", field = "/status/address" } }
}

resource "component" "app" {
  name          = "app"
  namespace     = "NAMESPACE"
  source        = { directory = "./app" }
  prerequisites = ["NAMESPACE/database"]
  ready_when    = { "Pod/*/exporter" = "true" }
  post_build {
    substitute = { HOST = component.database.exports.address }
  }
}
`)
	s.operateDatabases()
	s.expectSays(s.plan(), `+ "address" = (known after apply)`,
		"Component NAMESPACE/app will wait for 1 object that it does not manage", "Secret/NAMESPACE/db-password: it does not exist")
	s.apply()
	for _, name := range []string{"settings", "inside"} {
		if host := s.field("ConfigMap/NAMESPACE/"+name, "data", "host"); host != "10.0.0.1" {
			t.Errorf("the host of %s is %v", name, host)
		}
	}

	// Another address shows in the plan, with its consequences in both components.
	s.set("Database.GROUP/NAMESPACE/db", "10.0.0.2", "status", "address")
	s.expectSays(s.plan(), `.data.host: "10.0.0.1" -> "10.0.0.2"`,
		"ConfigMap/NAMESPACE/inside: .data.host", "ConfigMap/NAMESPACE/settings: .data.host")
	s.apply()
	if host := s.field("ConfigMap/NAMESPACE/settings", "data", "host"); host != "10.0.0.2" {
		t.Errorf("the host is %v", host)
	}

	// An edited export gets its new value in one apply.
	s.replace("main.tf", "/status/address", "/metadata/name")
	s.expectSays(s.apply(), `"address" = "10.0.0.2" -> (known after apply)`)
	for _, name := range []string{"settings", "inside"} {
		if host := s.field("ConfigMap/NAMESPACE/"+name, "data", "host"); host != "db" {
			t.Errorf("the host of %s is %v", name, host)
		}
	}

	// Each of the other features changes: a condition, an order, an object that stays as it is, and a
	// prerequisite, which no longer counts.
	s.replace("app/app.yaml", "availableReplicas == 1", "availableReplicas >= 1")
	s.replace("app/app.yaml", "/namespaces/NAMESPACE/ConfigMap/settings,", "/namespaces/NAMESPACE/ConfigMap/topic,")
	s.replace("app/app.yaml", `partitions: "6"`, `partitions: "9"`)
	s.replace("main.tf", `["NAMESPACE/database"]`, `["NAMESPACE/database", "NAMESPACE/nothing"]`)
	s.expectSays(s.plan(), "object.status.availableReplicas >= 1", "ConfigMap/topic, ",
		"1 object of component NAMESPACE/app will not be updated to match its manifest", `.data.partitions: "6" -> "9"`)
	s.apply()
	if partitions := s.field("ConfigMap/NAMESPACE/topic", "data", "partitions"); partitions != "6" {
		t.Errorf("the topic was changed: it has %v partitions", partitions)
	}

	s.replace("main.tf", `"Database.GROUP/NAMESPACE/db"`, `"Secret/NAMESPACE/db-password"`)
	s.replace("main.tf", `"Pod/*/exporter" = "true"`, `"Pod/*/exporter" = "objct"`)
	s.expectSays(s.refused(), "is a Secret", `export = { address = {`)
	s.replace("main.tf", `"Secret/NAMESPACE/db-password"`, `"Database.GROUP/NAMESPACE/db"`)
	s.expectSays(s.refused(), "undeclared reference to 'objct'", `ready_when = {`)
	s.replace("main.tf", `"objct"`, `"true"`)
	s.destroy("app", "database")
	s.expectExists("Secret/NAMESPACE/db-password")
}
