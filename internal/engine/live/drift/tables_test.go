package drift

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	openapi "k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Objects that the rows of the tables are about.
const (
	aDeployment = "Deployment.apps/shop/web"
	aService    = "Service/shop/web"
	aConfigMap  = "ConfigMap/shop/settings"
	aSecret     = "Secret/shop/login"
	aPVC        = "PersistentVolumeClaim/shop/data"
	aWebhook    = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/policy"
	aWidget     = "Widget.example.com/shop/w"
	anApp       = "Application.argoproj.io/shop/app"
)

// widgetSchema has typed fields, and untyped ones in values. Its lists are one value each.
const widgetSchema = `
type: object
x-kubernetes-group-version-kind: [{group: example.com, version: v1, kind: Widget}]
properties:
  apiVersion: {type: string}
  kind: {type: string}
  metadata: {type: object, x-kubernetes-preserve-unknown-fields: true}
  spec:
    type: object
    properties:
      enabled: {type: boolean}
      size: {type: integer}
      labels: {type: object, additionalProperties: {type: string}}
      tls: {type: object, properties: {enabled: {type: boolean}, name: {type: string}}}
      routes: &routes
        type: array
        items:
          type: object
          properties:
            to: {type: string}
            weight: {type: integer}
            sticky: {type: boolean}
            values: {type: object, x-kubernetes-preserve-unknown-fields: true}
      initContainers: *routes
      template: {type: object, properties: {routes: *routes, enabled: {type: boolean}}}
      values:
        type: object
        x-kubernetes-preserve-unknown-fields: true
        properties:
          declared: {type: boolean}
`

// converterOf returns the schema of a kind, as a cluster publishes it. Other kinds than Widgets and built-in ones have none.
func converterOf(t *testing.T, live *unstructured.Unstructured) managedfields.TypeConverter {
	t.Helper()
	if object.IsBuiltin(live.GroupVersionKind().Group) {
		return applyconfigurations.NewTypeConverter(scheme.Scheme)
	}
	if live.GetKind() != "Widget" {
		return managedfields.NewDeducedTypeConverter()
	}

	var widget openapi.Schema
	if err := yaml.Unmarshal([]byte(widgetSchema), &widget); err != nil {
		t.Fatal(err)
	}
	converter, err := managedfields.NewTypeConverter(map[string]*openapi.Schema{"Widget": &widget}, false)
	if err != nil {
		t.Fatal(err)
	}
	return converter
}

// offlineAccess has the provider's default managers, and no cluster.
func offlineAccess() *session.Access {
	return session.New(session.Options{AdoptedFieldManagers: []string{"helm"}, ReclaimedFieldManagers: []string{"kubectl", "a-console"}})
}

// manifestOf is [testinput.Object] without a UID.
func manifestOf(id string, parts ...string) *unstructured.Unstructured {
	manifest := testinput.Object(id, parts...)
	manifest.SetUID("")
	return manifest
}

// withManagers gives a live object its managedFields. Each entry is a manager and its fields, such as
// "kubectl-edit /spec/ports/name=web/port /spec/type". "provider" is our own manager, and "NAME:status" a writer of the status.
func withManagers(live *unstructured.Unstructured, entries ...string) *unstructured.Unstructured {
	var managed []metav1.ManagedFieldsEntry
	for _, entry := range entries {
		words := strings.Fields(entry)
		if len(words) == 0 {
			continue
		}

		name, subresource, _ := strings.Cut(words[0], ":")
		operation := metav1.ManagedFieldsOperationApply
		if strings.HasSuffix(name, "-operator") {
			operation = metav1.ManagedFieldsOperationUpdate
		}
		if name == "provider" {
			name = session.DefaultFieldManager
		}
		set := fieldpath.NewSet()
		for _, pointer := range words[1:] {
			set.Insert(keyedPath(pointer))
		}
		managed = append(managed, fieldmanager.WithFields(metav1.ManagedFieldsEntry{
			Manager:     name,
			Operation:   operation,
			Subresource: subresource,
		}, set))
	}
	live.SetManagedFields(managed)
	return live
}

// keyedPath is [fields.PathOf] for a pointer in which "name=web" selects a list item.
func keyedPath(pointer string) fieldpath.Path {
	path := fields.PathOf(pointer)
	for i, element := range path {
		if key, name, isItem := strings.Cut(*element.FieldName, "="); isItem {
			path[i] = fieldpath.PathElement{Key: fieldpath.KeyByFields(key, name)}
		}
	}
	return path
}

// sample is an object as it was applied, and as it is now. Both are parts of [testinput.Object].
type sample struct {
	id, applied, live string
	// managers are the entries of [withManagers], separated by commas.
	managers string
}

func (s sample) liveObject() *unstructured.Unstructured {
	return withManagers(testinput.Object(s.id, s.live), strings.Split(s.managers, ",")...)
}

func (s sample) project(t *testing.T) (*Projection, *record.Item, *unstructured.Unstructured) {
	t.Helper()
	live := s.liveObject()
	projected, err := projectWith(converterOf(t, live), manifestOf(s.id, s.applied), live)
	if err != nil {
		t.Fatal(err)
	}
	return projected, s.item(), live
}

func (s sample) item() *record.Item {
	manifest := manifestOf(s.id, s.applied)
	item := &record.Item{Key: s.id, ID: testinput.ID(s.id), Planned: object.LeafText(manifest.Object)}
	item.APIVersion = manifest.GetAPIVersion()
	return item
}

// namesOf returns the fields of a set in one line.
func namesOf(set *fieldpath.Set) string {
	if set == nil {
		return ""
	}
	return strings.ReplaceAll(set.String(), "\n", " ")
}

// inPods returns the part of a workload that has these fields in the spec of its pods.
func inPods(spec string) string { return "spec: {template: {spec: {" + spec + "}}}" }
