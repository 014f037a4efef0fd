package apply

import (
	"context"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// A Deployment without a status is not ready, and a ConfigMap always is.
func TestWhatFollowsTheWriteOfAnObject(t *testing.T) {
	const awaited, ready, neither = "a wait", "it counts as ready", "nothing"
	for name, c := range map[string]struct {
		change  *decide.Change
		wait    component.WaitPolicy
		stopped bool
		want    string
	}{
		"an unready workload":                {change: testchange.Of(decide.Update, web), want: awaited},
		"an unchanged one":                   {change: testchange.Of(decide.Keep, web), want: awaited},
		`one with wait = "Applied"`:          {change: testchange.Of(decide.Update, web), wait: component.WaitApplied, want: ready},
		"a ready object":                     {change: testchange.Of(decide.Update, settings), want: ready},
		"a purged object":                    {change: testchange.Of(decide.Keep, migration, testchange.Absent), want: neither},
		"one that others have yet to create": {change: testchange.Of(decide.Await, settings, testchange.Absent), want: awaited},

		"in a stop, an unchanged one that lacks pods": {change: testchange.Of(decide.Keep, web), stopped: true, want: neither},
		"in a stop, an unchanged ready one":           {change: testchange.Of(decide.Keep, settings), stopped: true, want: ready},
		"in a stop, a written one":                    {change: testchange.Of(decide.Update, web), stopped: true, want: ready},
		"in a stop, a hook that has started before": {
			change: testchange.Of(decide.Keep, web, testchange.Hook), stopped: true, want: ready,
		},
	} {
		p := updateOf(c.change)
		p.Preview.Component.Wait = c.wait
		p.Preview.Component.Stopped = c.stopped
		r := offlineRunner(p)
		target, err := r.rollout.targetOrReady(t.Context(), c.change, c.change.Live)

		got := neither
		if target != nil {
			got = awaited
		} else if r.ledger.Record().Find(c.change.ID).Phase == record.ItemReady {
			got = ready
		}
		if got != c.want || err != nil {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, c.want)
		}
	}
}

func TestWhichObjectsAWaveHandlesWithoutARequest(t *testing.T) {
	unserved := func(c *decide.Change) { c.Type = object.Type{} }
	for name, c := range map[string]struct {
		change       *decide.Change
		interruption error
	}{
		"an unchanged one":                      {change: testchange.Of(decide.Keep, settings)},
		"one whose kind needs the stopped pods": {change: testchange.Of(decide.Keep, database, testchange.Unreadable, unserved)},
		"a patch whose object is still unread":  {change: testchange.Of(decide.Patch, database, testchange.Patched, testchange.Unreadable)},
		"a new one after Ctrl-C":                {testchange.Of(decide.Create, settings), context.Canceled},
		"a patch after Ctrl-C":                  {testchange.Of(decide.Patch, settings, testchange.Patched), context.Canceled},
	} {
		r := offlineRunner(updateOf(c.change))
		err := r.rollout.write(testinput.Context(t, c.interruption), []*decide.Change{c.change})
		isInterrupted := c.interruption != nil
		if (err != nil) != isInterrupted || r.ledger.Reached()[c.change.ID] == isInterrupted {
			t.Errorf("%s: got %v, and reached are %v", name, err, r.ledger.Reached())
		}
	}
}

func TestWhichObjectsAStepWaitsFor(t *testing.T) {
	for name, c := range map[string]struct {
		step schedule.Step
		want bool
	}{
		"all at the end of a wave":       {stepOf(schedule.Await), true},
		"one that the next object needs": {schedule.Step{Kind: schedule.AwaitNeeded, IDs: []object.ID{testinput.ID(migration)}}, true},
		"no other before that object":    {schedule.Step{Kind: schedule.AwaitNeeded, IDs: []object.ID{testinput.ID(db)}}, false},
	} {
		if got := waitsFor(c.step, testinput.ID(migration)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
