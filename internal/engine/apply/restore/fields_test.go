package restore

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// These are field sets.
const (
	replicas = `{"f:spec":{"f:replicas":{}}}`
	paused   = `{"f:spec":{"f:paused":{}}}`
)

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

func TestWhenTheFieldManagersNeedNoSecondWrite(t *testing.T) {
	helm, autoscaler := testinput.Applied("helm", paused), testinput.Applied("autoscaler", replicas)
	damaged := testinput.Applied("helm", "[")
	for name, c := range map[string]struct {
		former, live managers
		want         bool
	}{
		"they are listed in another order":  {managers{helm, autoscaler}, managers{autoscaler, helm}, true},
		"the object has a further manager":  {managers{helm}, managers{helm, autoscaler}, false},
		"an adoption has replaced Helm":     {managers{helm}, managers{testinput.Applied("provider", paused)}, false},
		"Helm has other fields":             {managers{helm}, managers{testinput.Applied("helm", replicas)}, false},
		"the former fields cannot be read":  {managers{damaged}, managers{helm}, false},
		"the current fields cannot be read": {managers{helm}, managers{damaged}, false},
	} {
		if got := sameManagers(c.former, c.live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
