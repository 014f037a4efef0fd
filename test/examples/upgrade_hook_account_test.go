package examples_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The last release has recreated a ServiceAccount that is a hook. The tokens of running pods are bound to its UID.
func TestUpgradesKeepAnAccountThatIsAHook(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	_, earlier := buildCommit(t, recreatingRelease)
	e := newExample(t, "testdata/hook-account", u.terraform, earlier, u.kubeconfig)
	components := e.apply()
	before := e.written(components)
	e.expectEmptyPlanOf(u.provider)

	if said := e.terraform(0, e.withVariables("apply", "-auto-approve", withChange)...); strings.Contains(said, "other tools") {
		t.Errorf("the plan blames another tool for the former label:\n%s", said)
	}
	after := e.written(components)
	e.expectKept(before, after)
	account := after["ServiceAccount/"+e.namespace+"/web"]
	if labels := account.GetLabels(); labels["shop"] != "" || labels["store"] == "" {
		t.Errorf("the account has the labels %v", labels)
	}
	e.expectEmptyPlan(withChange)
}
