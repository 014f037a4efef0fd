package schedule

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func changeOf(name string, policies component.Policies) *decide.Change {
	return &decide.Change{Want: &component.Want{Key: name, ID: object.ID{Kind: "ConfigMap", Name: name}, Policies: policies}}
}

// printSteps prints steps with the names of their objects, except for some kinds of steps.
func printSteps(steps []Step, except ...Kind) string {
	var texts []string
	for _, step := range steps {
		text := strings.TrimSpace(string(step.Kind) + " " + step.Event)
		for _, change := range step.Changes {
			text += " " + change.ID.Name
		}
		for _, id := range step.IDs {
			text += " " + id.Name
		}
		if !slices.Contains(except, step.Kind) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, ", ")
}

func TestRollout(t *testing.T) {
	a, later, newCRD := changeOf("a", component.Policies{}), changeOf("later", component.Policies{ApplyOrder: 5}),
		changeOf("type", component.Policies{})
	newCRD.ID.Group, newCRD.ID.Kind = crd.Kind.Group, crd.Kind.Kind
	purged := func(order int) *decide.Change { return changeOf("job", component.Policies{PurgeOrder: &order}) }
	for name, c := range map[string]struct {
		changes []*decide.Change
		want    string
	}{
		"no objects need no steps":                   {},
		"the record is saved between waves":          {[]*decide.Change{later, a}, "write a, await, save, write later, await"},
		"types are discovered before the next write": {[]*decide.Change{a, newCRD}, "write type, await, discover, write a, await"},
		"an object waits for what it depends on": {[]*decide.Change{changeOf("b", component.Policies{DependsOn: []object.ID{a.ID}}), a},
			"write a, await needed a, write b, await"},
		"a purge follows its own wave":                 {[]*decide.Change{purged(0), later}, "write job, await, purge job, save, write later, await"},
		"a purge without a wave precedes the next one": {[]*decide.Change{purged(3), later}, "write job, await, purge job, save, write later, await"},
		"a purge follows the wave of its number":       {[]*decide.Change{purged(5), later}, "write job, await, save, write later, await, purge job"},
		"a purge beyond all waves comes last": {[]*decide.Change{purged(99), later},
			"write job, await, save, write later, await, purge job"},
	} {
		if got := printSteps(Rollout(Work{Changes: c.changes}), Start, Finish); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWavesKeepTheNumbersOfThePlan(t *testing.T) {
	steps := Rollout(Work{Changes: []*decide.Change{changeOf("a", component.Policies{})}, Waves: component.Waves{-1, 0, 5}})
	if got := steps[0].Wave.String(); got != "wave 2 of 3" {
		t.Errorf("got %s", got)
	}
}

func TestAnApplyContinuesAfterAReplan(t *testing.T) {
	work := Work{
		Changes:   []*decide.Change{changeOf("a", component.Policies{}), changeOf("b", component.Policies{ApplyOrder: 1})},
		Exporting: map[string]bool{"a": true}, Unresolved: map[string]bool{"b": true},
	}
	const rest = "start b, write b, await, finish, commit, prune, remove release"
	steps := Of(work)
	if diff := cmp.Diff("back up, create namespaces, supersede release, start a, write a, await, read exports a, finish, save, replan b, "+
		rest, printSteps(steps)); diff != "" {
		t.Fatal(diff)
	}
	replan := steps[slices.IndexFunc(steps, func(s Step) bool { return s.Kind == Replan })]
	if diff := cmp.Diff(rest, printSteps(After(replan, work))); diff != "" {
		t.Error(diff)
	}
}

func TestDeletion(t *testing.T) {
	inJobs := map[string]any{"metadata": map[string]any{"namespace": "jobs"}}
	const end = "delete except home, delete record, delete except"
	for want, hooks := range map[string][]record.Hook{
		end:                            nil,
		"run hooks pre-delete, " + end: {{Event: "pre-delete", Object: inJobs}},
		"delete except post-delete jobs home, run hooks post-delete, " + end: {{Event: "post-delete", Object: inJobs}},
		// An earlier destroy has finished the first of two hooks.
		"run hooks post-delete, " + end: {
			{Event: "post-delete", Object: inJobs, Progress: record.HookFinished}, {Event: "post-delete", Object: inJobs},
		},
	} {
		if got := printSteps(Deletion("home", hooks)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestHooks(t *testing.T) {
	hook := func(event, name string, order int, how object.Hook) *decide.Change {
		change := changeOf(name, component.Policies{ApplyOrder: order})
		change.Hook, change.HookStep.Event, change.HookStep.Rerun = &how, event, true
		return change
	}
	app, plain, temporary := changeOf("app", component.Policies{}), object.Hook{}, object.Hook{Temporary: true}
	finished := hook("pre", "a", -101, temporary)
	finished.HookStep.Rerun = false
	finishedInWave := hook("pre", "a", 0, object.Hook{InWave: true})
	finishedInWave.HookStep.Rerun = false
	purged := func(change *decide.Change) *decide.Change {
		testchange.Purged(change)
		return change
	}
	for name, c := range map[string]struct {
		changes []*decide.Change
		want    string
	}{
		"by weight, then by name": {
			[]*decide.Change{hook("pre", "a", -100, plain), hook("pre", "c", -101, plain), hook("pre", "b", -101, plain)},
			"run hook b, save, run hook c, save, run hook a, save, end pre",
		},
		"once for each event": {
			[]*decide.Change{hook("post", "a", 101, plain), app, hook("pre", "a", -101, plain)},
			"run hook a, save, end pre, write app, await, save, run hook a, save, end post",
		},
		"a finished hook joins no wave":       {[]*decide.Change{finishedInWave, app}, "write app, await, end pre"},
		"a temporary hook is not purged, too": {[]*decide.Change{purged(hook("pre", "a", -101, temporary))}, "run hook a, save, end pre a"},
		"nor is a hook with the name of another object": {
			[]*decide.Change{purged(hook("pre", "app", -101, object.Hook{SharesID: true})), app}, "run hook app, save, end pre, write app, await",
		},
		"a finished hook is only deleted": {[]*decide.Change{finished, hook("pre", "b", -101, temporary)}, "run hook b, save, end pre b a"},
		"a hook with its own order joins that wave, and delays the end of its event": {
			[]*decide.Change{hook("pre", "a", -101, temporary), app, hook("pre", "b", 0, object.Hook{InWave: true})},
			"run hook a, save, write app b, await, end pre a",
		},
	} {
		if got := printSteps(Rollout(Work{Changes: c.changes}), Start, Finish); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAValueIsExportedFromTheObjectAndNotFromAHookWithItsName(t *testing.T) {
	const service = "Service/shop/web"
	hook := testchange.Of(decide.Create, service, testchange.RunsAt("pre"), testchange.SharesID)
	hook.Policies.ApplyOrder = -101
	work := Work{Changes: []*decide.Change{hook, testchange.Of(decide.Create, service)}, Exporting: map[string]bool{service: true}}

	want := "run hook web, save, end pre, write web, await, read exports web"
	if got := printSteps(Rollout(work), Start, Finish); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAnApplyContinuesAfterAReplanThatLeavesNoStep(t *testing.T) {
	later := changeOf("later", component.Policies{ApplyOrder: 5})
	for order, want := range map[int]string{
		1: "start later, write later, await, finish, commit, prune, remove release",
		9: "commit, prune, remove release",
	} {
		replan := Step{Kind: Replan, Wave: progress.Wave{Order: order}}
		if got := printSteps(After(replan, Work{Changes: []*decide.Change{later}})); got != want {
			t.Errorf("after the order %d: got %q, want %q", order, got, want)
		}
	}
}

func TestWhenAWaveTurnsToTheObjectsOfOthers(t *testing.T) {
	const theirs = "Secret/shop/theirs"
	awaited := testchange.Of(decide.Await, theirs)
	dependent := testchange.Of(decide.Create, "Deployment.apps/shop/web")
	dependent.Policies.DependsOn = []object.ID{awaited.ID}
	account := testchange.Of(decide.Create, "ServiceAccount/shop/app")
	provisioned := testchange.Of(decide.Await, theirs)
	provisioned.Policies.DependsOn = []object.ID{account.ID}
	needed := testchange.Of(decide.Create, theirs)
	for name, c := range map[string]struct {
		changes []*decide.Change
		want    string
	}{
		"at once, if it has no other": {[]*decide.Change{awaited}, "write theirs, await"},
		"first, if an object depends on them": {
			[]*decide.Change{dependent, awaited, testchange.Of(decide.Create, "ConfigMap/shop/settings")},
			"write theirs, write settings, await needed theirs, write web, await",
		},
		"an object of its own keeps its turn": {
			[]*decide.Change{dependent, needed, account}, "write app, write theirs, await needed theirs, write web, await",
		},
		"in between, it waits only for what they need": {
			[]*decide.Change{dependent, provisioned, account},
			"write app, await needed app, write theirs, await needed theirs, write web, await",
		},
	} {
		if got := printSteps(Rollout(Work{Changes: c.changes}), Start, Finish); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
