package report

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// The provider's overview is unknown, so the report builds one from the objects and the other facts.
func TestABuiltOverviewKeepsEdits(t *testing.T) {
	const web = "Deployment.apps/shop/web"
	before := state(texts{web: "created (1)"}, texts{web: "{}"})
	after := state(texts{web: "applied again (2); restarts 2 pods"}, texts{web: "{}"})
	after["namespace"] = "shop"
	after["report_data"] = reportData(overview.ObjectFacts{RemovedEdits: map[string][]overview.RemovedEdit{
		web: {{Path: ".spec.template.spec.containers[web].env[FEATURE]", By: "kubectl-set"}},
	}})

	c := planOf(t, []string{"update"}, map[string]any{"before": before, "after": after}).Components[0]
	expectInOrder(t, strings.Join(c.Overview, "\n")+"\n"+described(c),
		"Manual edits removed: Deployment web: env[FEATURE]\nRestarts: Deployment web, 2 pods: env[FEATURE]\n",
		"apply again "+web, ".env[FEATURE] -(added by kubectl-set)")
	expectInOrder(t, c.Concerns[0].Text, "removes manual edits of Deployment web")
}
