package apply

import (
	"cmp"
	"context"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichStepsAnObjectGets(t *testing.T) {
	own := func(event string) desired.EventHook {
		return desired.EventHook{Want: testchange.Of("", migration, testchange.Hook).Want, Event: event}
	}
	namesake := func(event string) desired.EventHook {
		return desired.EventHook{Want: testchange.Of("", migration, testchange.SharesID).Want, Event: event}
	}
	type hooks = []desired.EventHook
	for name, c := range map[string]struct {
		change *decide.Change
		steps  hooks
		// want has the event of each step, or "wave". Those with * read the object again, and decide then.
		want string
	}{
		"a regular object": {testchange.Of(decide.Update, migration), nil, "wave"},
		"a hook for two events": {
			testchange.Of(decide.Create, migration, testchange.RunsAt("")), hooks{own("pre"), own("post")}, "pre* post*",
		},
		"a hook that has finished": {testchange.Of(decide.Keep, migration, testchange.Hook), hooks{own("done")}, "done"},
		"a hook that does not run": {testchange.Of(decide.Keep, migration, testchange.Hook), nil, "wave"},
		"a regular object with the name of a hook": {
			testchange.Of(decide.Keep, migration, testchange.Rerun), hooks{namesake("pre")}, "pre* wave*",
		},
		"an idle hook with the name of another": {
			testchange.Of(decide.Keep, migration, testchange.RunsAt("")), hooks{namesake("pre")}, "pre* wave",
		},
		"two hooks with one name": {
			testchange.Of(decide.Create, migration, testchange.RunsAt("")), hooks{own("pre"), namesake("post")}, "pre* post*",
		},
	} {
		p := updateOf(c.change)
		p.Preview.Baseline.Record = nil
		p.Preview.Planned.Hooks.Steps = c.steps
		p.Preview.Planned.Hooks.Pending = []string{record.HookStep("pre", migration), record.HookStep("post", migration)}

		var steps []string
		for _, change := range withHookSteps(p) {
			step := cmp.Or(change.HookStep.Event, "wave")
			if change.HookStep.Rerun {
				step += "*"
			}
			steps = append(steps, step)
		}
		if got := strings.Join(steps, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichHooksHaveRunForAllTheirEvents(t *testing.T) {
	install := func(action decide.Action, trait testchange.Trait) *decide.Change {
		return testchange.Of(action, migration, testchange.Hook, testchange.Once, trait)
	}
	for name, c := range map[string]struct {
		hook *decide.Change
		want bool
	}{
		"an install Job that is adopted": {install(decide.Adopt, testchange.Live()), true},
		"one that a failed create adopted": {
			install(decide.Keep, testchange.Recorded(record.Item{Traits: record.Traits{Adopted: true}})), true,
		},
		"none that a failed create ran": {install(decide.Keep, testchange.Recorded(record.Item{})), false},
		"no new one":                    {install(decide.Create, testchange.Absent), false},
		"no adopted upgrade hook":       {testchange.Of(decide.Adopt, migration, testchange.Hook), false},
	} {
		if got := runNameOf(c.hook, "pre-install") == runNameOf(c.hook, "post-install"); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenTheAccountOfAHookIsDeleted(t *testing.T) {
	account := []*decide.Change{testchange.Of(decide.Create, "ServiceAccount/shop/migrate")}
	failed := &fault.NotReadyError{Failed: true}
	for name, c := range map[string]struct {
		earlier           []*decide.Change
		err, interruption error
		want              bool
	}{
		"the Job has failed":            {earlier: account, err: failed, want: true},
		"it has succeeded":              {earlier: account},
		"it still runs at the timeout":  {earlier: account, err: &fault.NotReadyError{}},
		"Ctrl-C comes with its failure": {earlier: account, err: failed, interruption: context.Canceled},
		"no temporary hook precedes it": {err: failed},
	} {
		if got := deletesEarlierHooks(testinput.Context(t, c.interruption), schedule.Step{Earlier: c.earlier}, c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
