package desired

import (
	"encoding/json"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Objects that the rows of the tables are about. They belong to the component app/web.
const (
	aSecret     = "Secret/app/login"
	aConfigMap  = "ConfigMap/app/settings"
	aPVC        = "PersistentVolumeClaim/app/data"
	aDeployment = "Deployment.apps/app/web"
	aJob        = "Job.batch/app/migrate"
)

// wantWith returns a rendered object with the parts of [testinput.Object].
func wantWith(id string, parts ...string) *component.Want {
	want := &component.Want{Key: id, ID: testinput.ID(id), Rendered: testinput.ID(id), Object: testinput.Object(id, parts...)}
	_ = setDigests(want) // YAML has no value without a digest.
	return want
}

// changedWant returns an object after a change.
func changedWant(want *component.Want, change func(*component.Want)) *component.Want {
	change(want)
	return want
}

// withNewValues marks fields of an object as newly generated.
func withNewValues(want *component.Want, pointers ...string) *component.Want {
	want.Nondeterministic = component.NondeterministicContent
	want.NondeterministicFields = pointers
	return want
}

func renderedWith(wants ...*component.Want) *Rendered { return &Rendered{Wants: wants} }

// outputWith returns the output of templates with one manifest.
func outputWith(id string, parts ...string) *spec.Output {
	return &spec.Output{Manifests: []object.Manifest{{Object: testinput.Object(id, parts...)}}}
}

// updateOf returns the request for an update of a component that has a state and this record.
func updateOf(rec *record.Record) Request {
	req := Request{Component: component.Component{Namespace: "app", Name: "web"}, Inputs: &inputs.Set{}}
	req.Prior = &record.Prior{}
	req.Record = rec
	return req
}

// storedTexts returns generated values that have their texts as identities.
func storedTexts(texts ...string) component.Generated {
	values := component.Generated{}
	for _, text := range texts {
		values[text] = component.GeneratedValue{Function: "randAlphaNum", Value: json.RawMessage(`"` + text + `"`)}
	}
	return values
}

func queryFor(id string) lookup.Query {
	obj := testinput.Object(id)
	return lookup.Query{APIVersion: obj.GetAPIVersion(), Kind: obj.GetKind(), Namespace: obj.GetNamespace(), Name: obj.GetName()}
}

// lookupAmong answers the lookups of single objects.
func lookupAmong(objects ...*unstructured.Unstructured) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		for _, obj := range objects {
			if object.IDOf(obj) == forecast.IDOf(q) && obj.GetAPIVersion() == q.APIVersion {
				return obj.DeepCopy().Object, nil
			}
		}
		return nil, nil
	}
}

// chartWith returns the component app/web with a chart of one template.
func chartWith(template string) component.Component {
	files := source.Files{
		"Chart.yaml":         "{apiVersion: v2, name: web, version: 1.0.0}",
		"values.yaml":        "enabled: true",
		"templates/all.yaml": template,
	}
	return component.Component{Namespace: "app", Name: "web", Content: component.Content{Source: files, Defaults: componentDefaults()}}
}

// connected returns a renderer whose cluster has a configured ID, but no server. So a request panics.
func connected() *Renderer {
	access := session.New(session.Options{ClusterID: "cluster"})
	access.Connect(&cluster.Cluster{})
	return &Renderer{Inputs: &inputs.Reader{Access: access}}
}

// ownedBy returns the part of an object that has the ownership label of a component in the namespace app.
func ownedBy(name string) string {
	return testinput.Label(object.AnnotationPrefix+"/owner-id", component.NewOwner("cluster", "app", name).Hash)
}

// mustBuild returns the objects for the first revision of a component.
func mustBuild(t *testing.T, c component.Component) Set {
	t.Helper()
	set, err := offline().Build(t.Context(), Request{Component: c, Inputs: &inputs.Set{Source: c.Source}})
	if err != nil {
		t.Fatal(err)
	}
	return set
}
