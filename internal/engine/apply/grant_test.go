package apply

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

var deployments = session.Scope{Resource: schema.GroupResource{Group: "apps", Resource: "deployments"}, Namespace: "shop"}

func TestWhichObjectsAGrantCovers(t *testing.T) {
	refusedAtPlan := func(reason string) testchange.Trait {
		return func(c *decide.Change) {
			c.AtPlan.Unchecked = decide.Unchecked{Reason: reason, Forbidden: testinput.ErrForbidden}
		}
	}
	lacksVerb, escalates := refusedAtPlan(testinput.ErrForbidden.Error()), refusedAtPlan("attempting to grant RBAC permissions")
	about := func(id string, err error) error { return &fault.ObjectError{ID: testinput.ID(id), Err: err} }
	pvcs := testinput.Refusal("ada", schema.GroupResource{Resource: "persistentvolumeclaims"}, "shop")
	for name, c := range map[string]struct {
		change        *decide.Change
		problem       error
		written, want bool
	}{
		"one whose write was refused": {
			change: testchange.Of(decide.Update, web), problem: about(web, testinput.ErrForbidden), want: true,
		},
		"none that a webhook has denied": {change: testchange.Of(decide.Update, web), problem: about(web, testinput.ErrDenied)},
		"none whose PVCs were refused":   {change: testchange.Of(decide.Update, web), problem: about(web, pvcs)},
		"none beside the refused one": {
			change: testchange.Of(decide.Update, web+"-2"), problem: about(web, testinput.ErrForbidden),
		},
		"none for an error about no object": {change: testchange.Of(decide.Update, web), problem: testinput.ErrForbidden},
		"one whose dry run was refused":     {change: testchange.Of(decide.Update, web, lacksVerb), want: true},
		"unless its write has succeeded":    {change: testchange.Of(decide.Update, web, lacksVerb), written: true},
		"no patched one":                    {change: testchange.Of(decide.Patch, web, lacksVerb, testchange.Patched)},
		"no Role that would escalate": {
			change: testchange.Of(decide.Update, "Role.rbac.authorization.k8s.io/shop/admin", escalates),
		},
		"a Secret, whose refusal has no words": {change: testchange.Of(decide.Update, "Secret/shop/login", refusedAtPlan("")), want: true},
		"no Secret that was not refused":       {change: testchange.Of(decide.Update, "Secret/shop/login")},
	} {
		r := offlineRunner(updateOf())
		if c.written {
			r.ledger.Applied(c.change, c.change.Live)
		}
		if got := r.rollout.needsGrant(c.change, []error{c.problem}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichRefusalsAGrantResolves(t *testing.T) {
	deployer := session.Account{Namespace: "shop", Name: "deployer"}
	for name, c := range map[string]struct {
		account session.Account
		refusal session.Refusal
		want    bool
	}{
		"that of the provider's user":          {refusal: session.Refusal{User: "ada", Scope: deployments}, want: true},
		"none about another kind":              {refusal: session.Refusal{User: "ada"}},
		"that of the component's account":      {deployer, session.Refusal{User: deployer.User(), Scope: deployments}, true},
		"then none of the provider's own user": {deployer, session.Refusal{User: "ada", Scope: deployments}, false},
	} {
		r := offlineRunner(updateOf())
		r.access.Account = c.account
		if got := r.rollout.resolves(session.Grant{Served: map[session.Scope]bool{deployments: true}}, c.refusal); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
