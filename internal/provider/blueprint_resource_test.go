package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/compare"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"
)

// blueprintConfig is a blueprint, and a component that is made of it.
func blueprintConfig(level string) string {
	return `
resource "component_blueprint" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  files     = { "settings.yaml" = ` + settings(level) + ` }
}

resource "component" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  source    = { blueprint = { name = component_blueprint.web.name, digest = component_blueprint.web.digest } }
}
`
}

func TestAccBlueprintResource(t *testing.T) {
	const blueprint = "component_blueprint.web"
	a := newTestAcc(t)
	digests := statecheck.CompareValue(compare.ValuesDiffer())
	a.run(
		resource.TestStep{
			Config:           a.config(blueprintConfig("info")),
			ConfigPlanChecks: beforeApply(plancheck.ExpectResourceAction(blueprint, plancheck.ResourceActionCreate)),
			ConfigStateChecks: []statecheck.StateCheck{
				expectValue(blueprint, "id", knownvalue.StringExact(a.namespace+"/web")),
				digests.AddStateValue(blueprint, tfjsonpath.New("digest")),
			},
			Check: a.checkLevel("info"),
		},
		resource.TestStep{
			Config: a.config(blueprintConfig("debug")),
			ConfigPlanChecks: beforeApply(
				plancheck.ExpectResourceAction(blueprint, plancheck.ResourceActionUpdate),
				plancheck.ExpectResourceAction("component.web", plancheck.ResourceActionUpdate),
			),
			ConfigStateChecks: []statecheck.StateCheck{digests.AddStateValue(blueprint, tfjsonpath.New("digest"))},
			Check:             a.checkLevel("debug"),
		},
		// The overview describes a plan, and an import has none.
		resource.TestStep{ResourceName: blueprint, ImportState: true, ImportStateVerify: true, ImportStateVerifyIgnore: []string{"what_changes"}},
	)
}
