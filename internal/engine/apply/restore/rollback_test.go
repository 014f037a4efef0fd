package restore

import (
	"context"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// The rollback has restored a Deployment that has no pods yet.
func TestWhatARollbackWaitsFor(t *testing.T) {
	for name, c := range map[string]struct {
		vary func(*Rollback, *formerObject)
		want bool
	}{
		"a restored workload":              {func(*Rollback, *formerObject) {}, true},
		"none that needed no write":        {func(_ *Rollback, o *formerObject) { o.live = nil }, false},
		"none that is ready at once":       {func(_ *Rollback, o *formerObject) { *o = *restoredObject(settings) }, false},
		"none whose adoption is undone":    {func(_ *Rollback, o *formerObject) { o.wasOurs = false }, false},
		`none with wait = "Applied"`:       {func(r *Rollback, _ *formerObject) { r.Component.Wait = component.WaitApplied }, false},
		"none that was down before":        {func(r *Rollback, _ *formerObject) { r.Backup.Record.Phase = record.Error }, false},
		"none that lacks only a dead node": {func(r *Rollback, o *formerObject) { r.Degraded = sets.New(o.change.ID) }, false},
		"a patched workload of others": {
			func(_ *Rollback, o *formerObject) {
				o.wasOurs = false
				testchange.Patched(o.change)
			}, true,
		},
	} {
		r, o := offlineRollback(), restoredObject(web)
		c.vary(r, o)
		r.outcome.former = []*formerObject{o}
		if got := len(r.targetsToAwait(t.Context())) > 0; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichRollbacksLookAtTheirPods(t *testing.T) {
	for name, c := range map[string]struct {
		unfinished, interruption error
		want                     bool
	}{
		"a finished one":                 {want: true},
		"none that has lost its cluster": {unfinished: testinput.ErrUnreachable},
		"one that Ctrl-C has cut short":  {context.Canceled, context.Canceled, true},
	} {
		r := Rollback{outcome: Outcome{unfinished: c.unfinished}}
		if got := r.looksAtReadiness(testinput.Context(t, c.interruption)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
