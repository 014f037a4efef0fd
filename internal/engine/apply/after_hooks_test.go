package apply

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsAHookCouldStopOrDelete(t *testing.T) {
	running := testchange.Live(twoReplicas)
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"a running workload":               {testchange.Of(decide.Update, web, running), true},
		"an unchanged object":              {testchange.Of(decide.Keep, settings), true},
		"no changed one":                   {testchange.Of(decide.Update, settings), false},
		"no changed workload without pods": {testchange.Of(decide.Update, web, testchange.Live("spec: {replicas: 0}")), false},
		"no custom resource with replicas": {testchange.Of(decide.Update, database, running), false},
		"no purged object":                 {testchange.Of(decide.Keep, settings, testchange.Absent), false},
		"no hook":                          {testchange.Of(decide.Keep, settings, testchange.Hook), false},
		"none that a hook writes":          {testchange.Of(decide.Keep, settings, testchange.Rerun), false},
		"none that is only patched":        {testchange.Of(decide.Keep, settings, testchange.Patched), false},
	} {
		if got := newHookEffects(updateOf(c.change)).before; (len(got) > 0) != c.want {
			t.Errorf("%s: got %d objects", name, len(got))
		}
	}
}

func TestWhichObjectsReturnAfterAHook(t *testing.T) {
	for name, c := range map[string]struct {
		change           *decide.Change
		after            *unstructured.Unstructured
		unreadable, want bool
	}{
		"an unchanged one that is gone": {change: testchange.Of(decide.Keep, settings), want: true},
		"one that is terminating": {
			change: testchange.Of(decide.Keep, settings), after: testinput.Object(settings, testinput.Terminating), want: true,
		},
		"none that still exists":        {change: testchange.Of(decide.Keep, settings), after: testinput.Object(settings)},
		"none that only cannot be read": {change: testchange.Of(decide.Keep, database), unreadable: true},
		"none that is written anyway":   {change: testchange.Of(decide.Update, settings)},
		"none that is written once":     {change: testchange.Of(decide.Keep, settings, testchange.Once)},
		"no Job with a time to live": {
			change: testchange.Of(decide.Keep, migration, testchange.Live("spec: {ttlSecondsAfterFinished: 1}")),
		},
		"no PVC, which would be empty": {change: testchange.Of(decide.Keep, "PersistentVolumeClaim/shop/data")},
		"none that was going before":   {change: testchange.Of(decide.Keep, settings, testchange.Live(testinput.Terminating))},
	} {
		effects := hookEffects{before: []*decide.Change{c.change}, vanished: sets.New[object.ID]()}
		unreadable := observe.Unreadable{}
		if c.unreadable {
			unreadable[c.change.ID.GroupKind()] = testinput.ErrWebhookDown
		}

		effects.note(observe.LiveObjects{c.change.ID: c.after}, unreadable, updateOf().Preview.Baseline)
		if got := effects.vanished.Has(c.change.ID); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichWorkloadsGetAnUnplannedWrite(t *testing.T) {
	effects := hookEffects{vanished: sets.New(testinput.ID(web)), stopped: []*decide.Change{testchange.Of(decide.Keep, web)}}
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"an unchanged one that a hook has hit": {testchange.Of(decide.Keep, web), true},
		"none that is written anyway":          {testchange.Of(decide.Update, web), false},
		"none that the hooks have left alone":  {testchange.Of(decide.Keep, db), false},
	} {
		if created, scaled := effects.hasDeletedUnchanged(c.change), effects.hasStoppedUnchanged(c.change); created != c.want || scaled != c.want {
			t.Errorf("%s: created is %t, and scaled is %t", name, created, scaled)
		}
	}
}

func TestWhichStepsStartAMigration(t *testing.T) {
	before := testchange.Of(decide.Create, migration, testchange.RunsAt("pre-upgrade"))
	for name, c := range map[string]struct {
		step schedule.Step
		want bool
	}{
		"a pre-upgrade Job":     {stepOf(schedule.RunHook, before), true},
		"one that joins a wave": {stepOf(schedule.Write, before), true},
		"not its deletion":      {stepOf(schedule.EndEvent, before), false},
		"no post-upgrade Job": {
			stepOf(schedule.RunHook, testchange.Of(decide.Create, migration, testchange.RunsAt("post-upgrade"))), false,
		},
		"no hook that runs no pod": {
			stepOf(schedule.RunHook, testchange.Of(decide.Create, settings, testchange.RunsAt("pre-upgrade"))), false,
		},
	} {
		if got := startsPreHook(c.step); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenTheMigrationsAreOver(t *testing.T) {
	another := []schedule.Step{stepOf(schedule.RunHook, testchange.Of(decide.Create, migration, testchange.RunsAt("pre-upgrade")))}
	for name, c := range map[string]struct {
		next      schedule.Kind
		remaining []schedule.Step
		want      bool
	}{
		"a wave begins":             {next: schedule.Start, want: true},
		"another kind of hook runs": {next: schedule.RunHook, want: true},
		"no wave follows":           {next: schedule.Commit, want: true},
		"its own wave goes on":      {next: schedule.Write},
		"another migration follows": {next: schedule.Start, remaining: another},
	} {
		if got := followsPreHooks(stepOf(c.next), c.remaining); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichLeavingWorkloadsARollbackMayHaveToStart(t *testing.T) {
	for name, c := range map[string]struct {
		item record.Item
		want bool
	}{
		"a renamed Deployment":        {record.Item{ID: testinput.ID(web), Planned: "{}"}, true},
		"none that was never applied": {record.Item{ID: testinput.ID(web)}, false},
		"no hook":                     {record.Item{ID: testinput.ID(web), Planned: "{}", Traits: record.Traits{Hook: true}}, false},
		"no Job":                      {record.Item{ID: testinput.ID(migration), Planned: "{}"}, false},
	} {
		if got := workloadsAmong(leave.Fates{{Item: c.item}}); (len(got) > 0) != c.want {
			t.Errorf("%s: got %d workloads", name, len(got))
		}
	}
}
