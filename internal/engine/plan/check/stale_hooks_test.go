package check

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichHookObjectsAreStale(t *testing.T) {
	type scene struct {
		base record.Baseline
		next upgrade
		hook *decide.Change
	}
	ownerLabels := component.OwnerLabels{Prefix: "example.org"}
	owner := component.NewOwner("uid", "shop", "web")
	newRevision := upgrade{revision: 2, generation: 2}
	newInputs := upgrade{revision: 1, generation: 2}

	for name, c := range map[string]struct {
		next    upgrade
		prepare func(*scene)
		want    bool
	}{
		"a revision begins":                  {next: newRevision, want: true},
		"only the inputs change":             {next: newInputs, want: true},
		"the apply continues an earlier one": {next: upgrade{revision: 1, generation: 1}},
		"the record does not know the hook": {
			next:    newRevision,
			prepare: func(s *scene) { s.hook.Recorded = nil },
			want:    true,
		},
		"the inputs change after an install hook": {
			next:    newInputs,
			prepare: func(s *scene) { s.hook.Policies.Reconcile = component.ReconcileOnce },
		},
		"the record is lost":      {next: newRevision, prepare: func(s *scene) { s.base.Record = nil }},
		"the hook is not due":     {next: newRevision, prepare: func(s *scene) { s.hook.HookStep.Rerun = false }},
		"the object has no owner": {next: newRevision, prepare: func(s *scene) { s.hook.Live.SetLabels(nil) }},
	} {
		t.Run(name, func(t *testing.T) {
			want := &component.Want{Object: &unstructured.Unstructured{}, Hook: &object.Hook{}}
			want.Policies.Reconcile = component.ReconcileOnObjectOrComponentChange
			live := ownerLabels.Put(want, owner)
			live.SetUID("first")
			recorded := &record.Item{Digest: "digest", UID: "first"}
			rec := &record.Record{Revision: 1, HookRun: record.HookRun{Generation: 1}}
			s := scene{
				base: record.NewBaseline(record.Found{Record: rec, Owner: owner}, &record.Prior{}),
				next: c.next,
				hook: &decide.Change{Want: want, Live: live, Recorded: recorded, HookStep: decide.HookStep{Rerun: true}},
			}
			if c.prepare != nil {
				c.prepare(&s)
			}

			markStaleHooks(ownerLabels, s.base, s.next, []*decide.Change{s.hook})
			if got := isStaleHook(s.hook); got != c.want {
				t.Errorf("the object is stale: %t, want %t", got, c.want)
			}
			if recorded.Digest == "" {
				t.Error("the record for a rollback has changed")
			}

			live.SetUID("second")
			if isStaleHook(s.hook) {
				t.Error("the object that the hook has created is stale")
			}
		})
	}
}
