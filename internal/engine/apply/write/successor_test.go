package write

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhetherAConflictHidesTheDeletionOfAStatefulSet(t *testing.T) {
	for name, c := range map[string]struct {
		current *unstructured.Unstructured
		want    bool
	}{
		"it is gone":                      {nil, true},
		"it is terminating":               {testinput.Object(db, testinput.Terminating), true},
		"it only has a new status":        {testinput.Object(db), false},
		"a namesake of others terminates": {testinput.Object(db, testinput.Replaced, testinput.Terminating), false},
	} {
		if got := isDeleted(testinput.Object(db), c.current); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheActionAfterAResumedRecreation(t *testing.T) {
	successor, handmade := testinput.Object(db, testinput.Replaced, ourLabel), testinput.Object(db, testinput.Replaced)
	for name, c := range map[string]struct {
		planned decide.Action
		live    *unstructured.Unstructured
		want    string
	}{
		"the deletion was never sent":       {decide.Keep, testinput.Object(db, ourLabel), "keep"},
		"a planned adoption stands":         {decide.Adopt, testinput.Object(db), "adopt"},
		"the successor replaces the object": {decide.Keep, successor, "update"},
		"the plan has found none":           {decide.Create, successor, "update"},
		"its Namespace is gone":             {decide.Keep, nil, "create"},
		"somebody has created it by hand":   {decide.Create, handmade, "Object was created after the plan"},
		"the component only waits for that": {decide.Await, handmade, "await"},
	} {
		change := testchange.Of(c.planned, db)
		got := titleOf(offlineWriter().decideAfterResume(change, c.live))
		if got == "" {
			got = string(change.Action())
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
