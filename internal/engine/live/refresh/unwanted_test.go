package refresh

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhetherAnUnwantedObjectExists(t *testing.T) {
	absent, present := overview.KeptAbsent.String(), overview.Present.String()
	for name, c := range map[string]struct {
		id   string
		live *unstructured.Unstructured
		err  error
		// want is empty if the refresh fails.
		want string
	}{
		"it exists":                    {data, testinput.Object(data), nil, present},
		"it is being deleted":          {data, testinput.Object(data, testinput.Terminating), nil, absent},
		"it does not exist":            {data, nil, nil, absent},
		"the user may not read it":     {data, nil, testinput.ErrForbidden, absent},
		"its conversion webhook hangs": {widget, nil, cluster.ErrSilent, absent},
		"the login has expired":        {widget, nil, testinput.ErrLoggedOut, ""},
	} {
		r := refresherOf()
		err := r.noteUnwanted(t.Context(), new(itemOf(c.id)), c.live, c.err)
		if got := r.result.Changes[c.id]; got != c.want || (err != nil) != (c.want == "") {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
		if announcesLoss := len(r.result.DataOwners) > 0; announcesLoss != (c.want == present) {
			t.Errorf("%s: its data is noted: %t", name, announcesLoss)
		}
	}
}

func TestAnObjectIsOnlyUnwantedAfterItsPrune(t *testing.T) {
	r := refresherOf(itemOf(data))
	r.in.Record.Unwanted = []record.Unmanaged{{Key: data, ID: testinput.ID(data)}}
	if err := r.findUnwanted(t.Context()); err != nil || len(r.result.Changes) > 0 {
		t.Errorf("got %v, %v", r.result.Changes, err)
	}
}
