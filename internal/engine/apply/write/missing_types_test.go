package write

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhichMissingKindsAreWorthTheWholeWait(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		others int32
		want   bool
	}{
		"no misspelled one":                   {change: testchange.Of(decide.Create, database)},
		"another component is being applied":  {testchange.Of(decide.Create, database), 1, true},
		"the component has the CRD":           {change: testchange.Of(decide.Create, database, testchange.Managed), want: true},
		"Flux brings the object with its CRD": {change: testchange.Of(decide.Await, database), want: true},
	} {
		w := offlineWriter()
		w.Peers.Applying.Add(c.others)
		if got := w.mayGetTypes([]*decide.Change{c.change}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenTheWaitForAKindEnds(t *testing.T) {
	w := offlineWriter()
	for name, c := range map[string]struct {
		timeLeft, unexpectedFor time.Duration
		want                    bool
	}{
		"somebody may still install it": {time.Second, 0, false},
		"nobody has for a while":        {time.Second, w.Access.TypesGrace, true},
		"ready_timeout has passed":      {-time.Second, 0, true},
	} {
		now := w.Budget.Deadline().Add(-c.timeLeft)
		if got := w.givesUpOnTypes(now, now.Add(-c.unexpectedFor)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
