package safeguard

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichKindsACheckMayLeaveOut(t *testing.T) {
	update, destroy := Safeguard{bestEffort: true}, Safeguard{bestEffort: true, wholeComponent: true}
	for name, c := range map[string]struct {
		safeguard Safeguard
		err       error
		want      bool
	}{
		"an apply must read every kind":          {Safeguard{wholeComponent: true}, testinput.ErrForbidden, false},
		"a plan may have fewer permissions":      {update, testinput.ErrForbidden, true},
		"the plan of an update fails otherwise":  {update, testinput.ErrWebhookDown, false},
		"the plan of a destroy never fails":      {destroy, testinput.ErrWebhookDown, true},
		"it leaves out nothing that it has read": {destroy, nil, false},
	} {
		if got := c.safeguard.toleratesReadError(c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhosePVCsACheckLooksFor(t *testing.T) {
	child := func(o *occupant) {
		o.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "Deployment", Name: "app"}}
	}
	for name, c := range map[string]struct {
		root cascadeRoot
		vary func(*occupant)
		want bool
	}{
		"the child of a deleted object":      {rootOf(databaseCRD), child, true},
		"what an operator has made itself":   {rootOf(databaseCRD), func(o *occupant) { o.byProduct = &operators.ByProduct{} }, true},
		"no instance that blocks anyway":     {rootOf(databaseCRD), func(*occupant) {}, false},
		"none that the component deletes":    {rootOf(databaseCRD), func(o *occupant) { o.own = true }, false},
		"none whose type stays":              {managedDatabases, child, false},
		"a Namespace lists its PVCs already": {rootOf(shop), child, false},
	} {
		g := offlineSafeguard()
		g.AddRemovals(removalList{deletionOf("Deployment.apps/shop/app")})
		instance := occupantNamed(database)
		c.vary(instance)
		if got := g.newRule(nil).mayTakePVCsAlong(c.root, instance); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
