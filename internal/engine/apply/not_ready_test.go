package apply

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestObjectsThatAreHeldBackDoNotCountAsReady(t *testing.T) {
	instance := &decide.Change{Want: &component.Want{ID: object.ID{Group: "example.com", Kind: "Database", Name: "db"}}}
	want := []string{" Wave 1 of 1 (apply-order 0): 1 of 3 objects are ready.", " 1 object of this wave is held back: Database.example.com/db."}
	if diff := cmp.Diff(want, progressLines(progress.Wave{Number: 1, Total: 1, Objects: 3}, 1, []*decide.Change{instance})); diff != "" {
		t.Error(diff)
	}
}

func TestWhenNobodyExpectsAServiceToServe(t *testing.T) {
	for name, vary := range map[string]func(*plan.Plan){
		"in a first installation": func(p *plan.Plan) { p.Preview.Baseline.Record.Installed = false },
		"in a stop":               func(p *plan.Plan) { p.Preview.Component.Stopped = true },
		"if there is none":        func(p *plan.Plan) { p.Preview.Baseline.Record.Inventory = nil },
	} {
		p := updateOf(testchange.Of(decide.Keep, "Service/shop/web"))
		vary(p)
		if got := offlineRunner(p).rollout.readServices(t.Context()); got != nil {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhenAFailedWriteIsBlamedOnTheOperator(t *testing.T) {
	instance := testchange.Of(decide.Create, database, testchange.Managed)
	for name, c := range map[string]struct {
		change            *decide.Change
		err, interruption error
		timeLeft          time.Duration
		want              bool
	}{
		"its webhook is silent until the deadline": {change: instance, err: testinput.ErrWebhookDown, want: true},
		"the write has succeeded":                  {change: instance},
		"it is denied at once":                     {change: instance, err: testinput.ErrDenied, timeLeft: time.Hour},
		"Ctrl-C has ended it":                      {change: instance, err: testinput.ErrWebhookDown, interruption: context.Canceled},
		"the API server does not answer":           {change: instance, err: testinput.ErrUnreachable},
		"the component does not provide the kind":  {change: testchange.Of(decide.Create, database), err: testinput.ErrWebhookDown},
	} {
		p := updateOf()
		p.Preview.Component.ReadyTimeout = c.timeLeft
		got := offlineRunner(p).rollout.mayLackOperator(testinput.Context(t, c.interruption), stepOf(schedule.Write, c.change), c.err)
		if got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenAnErrorAdvisesToRecreateAJob(t *testing.T) {
	deletedAfterFailure := func(c *decide.Change) { c.Policies.DeleteFailed = true }
	for name, c := range map[string]struct {
		change *decide.Change
		state  status.State
		want   bool
	}{
		"it has failed":           {testchange.Of(decide.Create, migration), status.Failed, true},
		"it still runs":           {testchange.Of(decide.Create, migration), status.InProgress, false},
		"a Deployment has failed": {testchange.Of(decide.Create, web), status.Failed, false},
		"it has that policy already": {
			testchange.Of(decide.Create, migration, testchange.UpdatePolicy(component.UpdateRecreate)), status.Failed, false,
		},
		"hook-failed deletes it anyway": {testchange.Of(decide.Create, migration, deletedAfterFailure), status.Failed, false},
	} {
		got := offlineRunner(updateOf()).rollout.failedJobAdvice([]*wait.Target{unreadyTarget(c.change, c.state)})
		if (len(got) > 0) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhenAnErrorNamesAHookThatHasNotStarted(t *testing.T) {
	workload := testchange.Of(decide.Create, web)
	after := testchange.Of(decide.Create, migration, testchange.RunsAt("post-install"))
	for name, c := range map[string]struct {
		unready *decide.Change
		later   schedule.Step
		want    bool
	}{
		"pods may wait for a post-install Job": {workload, stepOf(schedule.RunHook, after), true},
		"that Job joins a wave":                {workload, stepOf(schedule.Write, after), true},
		"it has run, and is only deleted":      {workload, stepOf(schedule.EndEvent, after), false},
		"the later Job is no hook":             {workload, stepOf(schedule.Write, testchange.Of(decide.Create, migration)), false},
		"the later hook runs no pod": {
			workload, stepOf(schedule.RunHook, testchange.Of(decide.Create, settings, testchange.RunsAt("post-install"))), false,
		},
		"another hook is what is unready": {
			testchange.Of(decide.Create, web, testchange.Hook), stepOf(schedule.RunHook, after), false,
		},
		"a CRD is, which is always awaited": {testchange.Of(decide.Create, databaseCRD), stepOf(schedule.RunHook, after), false},
	} {
		r := offlineRunner(updateOf()).rollout
		r.remainingSteps = []schedule.Step{c.later}
		if got := r.unstartedHookAdvice([]*wait.Target{unreadyTarget(c.unready, status.InProgress)}); (len(got) > 0) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
