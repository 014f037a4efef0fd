package apply

import (
	"cmp"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhichObjectsAreReadAroundAHook(t *testing.T) {
	const (
		job        = "Job.batch/shop/setup"
		definition = "CustomResourceDefinition.apiextensions.k8s.io/drivers.example.com"
	)
	for name, c := range map[string]struct {
		id, verbs   string
		traits      []testchange.Trait
		isPre, want bool
	}{
		"one that it is meant to patch":       {verbs: "patch", want: true},
		"none before the upgrade":             {verbs: "patch", isPre: true},
		"none for the account of an operator": {verbs: "create, patch"},
		"one that it is meant to replace":     {verbs: "update", want: true},
		"none that it may also create":        {verbs: "create, update"},
		"no other hook":                       {verbs: "patch", traits: []testchange.Trait{testchange.Hook}},

		"a Job that it is meant to delete": {id: job, verbs: "delete", want: true},
		"no Job before the upgrade":        {id: job, verbs: "delete", isPre: true},
		"no Job of an operator":            {id: job, verbs: "create, delete"},
		"no workload that it may delete":   {verbs: "delete"},

		"a CRD that it may replace":   {id: definition, verbs: "create, update", isPre: true, want: true},
		"no CRD that it only reads":   {id: definition, verbs: "get"},
		"no CRD of another component": {id: definition, verbs: "update", traits: []testchange.Trait{testchange.Shared}},
	} {
		wantOf := func(id, manifest string) *component.Want {
			return testchange.Of(decide.Create, id, testchange.Manifest(manifest)).Want
		}
		hook := wantOf("Job.batch/shop/errand", "spec: {template: {spec: {serviceAccountName: errand}}}")
		rights := decide.RightsOf(hook, []*component.Want{
			wantOf("ClusterRole.rbac.authorization.k8s.io/errand", "rules: [{apiGroups: ['*'], resources: ['*'], verbs: ["+c.verbs+"]}]"),
			wantOf("ClusterRoleBinding.rbac.authorization.k8s.io/errand",
				"{roleRef: {kind: ClusterRole, name: errand}, subjects: [{kind: ServiceAccount, name: errand, namespace: shop}]}"),
		})

		change := testchange.Of(decide.Update, cmp.Or(c.id, web), c.traits...)
		got := hookReach{rights: rights, isPost: !c.isPre}.among([]*decide.Change{change})
		if (len(got) > 0) != c.want {
			t.Errorf("%s: got %d objects", name, len(got))
		}
	}
}
