package preview

import (
	"cmp"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichDeletedJobsAnUpgradeRepeats(t *testing.T) {
	wantOf := func(id string, parts ...string) *component.Want {
		return &component.Want{Key: id, ID: testinput.ID(id), Object: testinput.Object(id, parts...)}
	}
	completed := &record.Item{Phase: record.Completed}

	for name, c := range map[string]struct {
		item                          *record.Item
		id, event, verbs              string
		continues, isHook, once, want bool
	}{
		"one that the hook has deleted":        {item: completed, want: true},
		"none in an upgrade that continues":    {item: completed, continues: true},
		"none that the hook has left":          {item: &record.Item{Phase: record.ItemReady}},
		"no new one":                           {},
		"no purged one":                        {item: &record.Item{Phase: record.Completed, PurgeOrder: new(0)}},
		"no expired one":                       {item: &record.Item{Phase: record.Completed, Expires: true}},
		"none that is created once":            {item: completed, once: true},
		"no hook":                              {item: completed, isHook: true},
		"no other kind":                        {item: completed, id: "Pod/shop/setup"},
		"none that only a rollback has ended":  {item: completed, verbs: "get"},
		"none for the account of an operator":  {item: completed, verbs: "create, delete"},
		"none for a hook that comes before it": {item: completed, event: "pre-upgrade"},
	} {
		job := wantOf(cmp.Or(c.id, "Job.batch/shop/setup"))
		if c.isHook {
			job.Hook = &object.Hook{}
		}
		if c.once {
			job.Policies.Reconcile = component.ReconcileOnce
		}
		hook := wantOf("Job.batch/shop/tidy", "spec: {template: {spec: {serviceAccountName: tidy}}}")
		wants := []*component.Want{
			job,
			wantOf("Role.rbac.authorization.k8s.io/shop/tidy",
				"rules: [{apiGroups: ['*'], resources: ['*'], verbs: ["+cmp.Or(c.verbs, "delete")+"]}]"),
			wantOf("RoleBinding.rbac.authorization.k8s.io/shop/tidy",
				"{roleRef: {kind: Role, name: tidy}, subjects: [{kind: ServiceAccount, name: tidy}]}"),
		}

		h := hookHistory{begins: !c.continues, items: map[string]*record.Item{job.Key: c.item}}
		got := h.jobsToRepeat([]desired.EventHook{{Want: hook, Event: cmp.Or(c.event, "post-upgrade")}}, wants)
		if (len(got) > 0) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
