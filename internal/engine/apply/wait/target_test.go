package wait

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsAreWatchedByName(t *testing.T) {
	owner := component.NewOwner("cluster", "shop", "web")
	labelled := testchange.Live(testinput.Label(object.AnnotationPrefix+"/owner-id", owner.Hash))
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"none with our label":             {testchange.Of(decide.Update, web, labelled), false},
		"one whose label admission drops": {testchange.Of(decide.Update, web), true},
		"one that others provide":         {testchange.Of(decide.Await, web), true},
		"a patched one":                   {testchange.Of(decide.Patch, web, testchange.Patched), true},
	} {
		w := offlineWaiter()
		w.Owner = owner
		if target, err := w.Target(t.Context(), c.change, c.change.Live); target.lacksOwnerLabel() != c.want || err != nil {
			t.Errorf("%s: got %t, %v", name, target.lacksOwnerLabel(), err)
		}
	}
}

func TestWhichHooksTheNextOneWaitsFor(t *testing.T) {
	readyWhen := func(c *decide.Change) { c.Policies.StatusHints.ReadyWhen = "ready" }
	for name, c := range map[string]struct {
		hook *decide.Change
		want bool
	}{
		"a Job": {testchange.Of(decide.Create, migration), true},
		"a CRD": {
			testchange.Of(decide.Create, "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"), true,
		},
		"no Deployment, as with Helm": {testchange.Of(decide.Create, web), false},
		"unless it has ready-when":    {testchange.Of(decide.Create, web, readyWhen), true},
	} {
		if got := RequiredOfHook(c.hook); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
