package restore

import (
	"context"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichAddedObjectsARollbackDeletes(t *testing.T) {
	const namespace, apiService = "Namespace/shop", "APIService.apiregistration.k8s.io/v1.example.org"
	adopted := testinput.Annotation(object.AnnotationPrefix+"/adopted", "true")
	for name, c := range map[string]struct {
		id                string
		added             addedObject
		live              string
		missing, notFirst bool
		want              string
	}{
		"a new ConfigMap":                 {id: settings, want: "deleted"},
		"the update has not created it":   {id: settings, missing: true},
		"it is not among the first to go": {id: settings, notFirst: true},
		"an earlier step has deleted it":  {id: settings, added: addedObject{deleted: true}},
		"an earlier step has failed to":   {id: settings, added: addedObject{whyStays: "denied"}, want: "denied"},
		"somebody else had created it":    {id: settings, live: adopted, want: "it existed before the component"},
		"a PVC":                           {id: "PersistentVolumeClaim/shop/data", want: "it may contain data"},
		"a PV":                            {id: "PersistentVolume/disk", want: "it may contain data"},
		"a custom resource with a PVC":    {id: database, want: "it may contain data"},
		"its Namespace":                   {id: namespace, want: "it has a custom resource that may contain data"},
		"another Namespace":               {id: "Namespace/jobs", want: "deleted after its safeguard"},
		"an APIService":                   {id: apiService, want: "deleted after its safeguard"},
		"an object with the policy orphan": {
			id:    settings,
			added: addedObject{item: record.Item{Traits: record.Traits{DeletePolicy: component.DeleteOrphan}}},
			want:  "its delete policy is Orphan",
		},
	} {
		r := offlineRollback()
		c.added.item.ID = testinput.ID(c.id)
		r.outcome.added = []*addedObject{&c.added}
		live := observe.LiveObjects{}
		if !c.missing {
			live[c.added.item.ID] = testinput.Object(c.id, c.live)
		}

		removals := r.chooseRemovals(func(object.ID) bool { return !c.notFirst }, live, []object.ID{testinput.ID(database)})
		got := c.added.whyStays + strings.Repeat("deleted", len(removals.plain)) +
			strings.Repeat("deleted after its safeguard", len(removals.cascadeRoots))
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichFailedDeletionsEndARollback(t *testing.T) {
	for name, c := range map[string]struct {
		err, interruption error
		want              bool
	}{
		"a webhook protects one object":     {err: testinput.ErrDenied},
		"the API server does not answer":    {err: testinput.ErrUnreachable, want: true},
		"the time after Ctrl-C is over":     {err: context.Canceled, interruption: context.Canceled, want: true},
		"the deletion was just fast enough": {interruption: context.Canceled},
	} {
		if got := endsRollback(testinput.Context(t, c.interruption), c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
