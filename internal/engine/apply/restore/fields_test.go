package restore

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// replicas is a field set.
const replicas = `{"f:spec":{"f:replicas":{}}}`

type managers = []metav1.ManagedFieldsEntry

func TestWhichFieldsAnUpdateHasLeftToOthers(t *testing.T) {
	scaled := testinput.Applied(session.DefaultFieldManager, replicas)
	scaled.Subresource = "scale"
	for name, c := range map[string]struct {
		entry metav1.ManagedFieldsEntry
		want  bool
	}{
		"those of an autoscaler":                {testinput.Applied("autoscaler", replicas), true},
		"not those that it has taken over":      {testinput.Applied("kubectl-edit", replicas), false},
		"not its own":                           {testinput.Applied(session.DefaultFieldManager, replicas), false},
		"its manager's writes to a subresource": {scaled, true},
	} {
		original := record.Original{Object: testinput.Object(web), Taken: []string{"kubectl-edit"}}
		original.Object.SetManagedFields(managers{c.entry})
		got, err := fieldsLeftToOthers(session.New(session.Options{}), original)
		if err != nil || got.Has(fieldpath.MakePathOrDie("spec", "replicas")) != c.want {
			t.Errorf("%s: got %v, %v", name, got, err)
		}
	}
}
