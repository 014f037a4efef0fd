package provider_test

import (
	"regexp"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"
)

func componentConfig(level string) string {
	return `
resource "component" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  source    = { files = { "settings.yaml" = ` + settings(level) + ` } }
}
`
}

func TestAccComponentResource(t *testing.T) {
	const web = "component.web"
	a := newTestAcc(t)
	change := tfjsonpath.New("changes").AtMapKey("ConfigMap/" + a.namespace + "/settings")
	a.run(
		resource.TestStep{
			Config: a.config(componentConfig("info")),
			ConfigPlanChecks: beforeApply(
				plancheck.ExpectResourceAction(web, plancheck.ResourceActionCreate),
				plancheck.ExpectKnownValue(web, change, knownvalue.StringRegexp(regexp.MustCompile(`^created`))),
			),
			ConfigStateChecks: []statecheck.StateCheck{
				expectValue(web, "id", knownvalue.StringExact(a.namespace+"/web")),
				expectValue(web, "status", knownvalue.StringExact("Ready")),
				expectValue(web, "revision", knownvalue.Int64Exact(1)),
			},
			Check: a.checkLevel("info"),
		},
		resource.TestStep{
			Config: a.config(componentConfig("debug")),
			ConfigPlanChecks: beforeApply(
				plancheck.ExpectResourceAction(web, plancheck.ResourceActionUpdate),
				plancheck.ExpectKnownValue(web, change, knownvalue.StringExact("updated (2): .data.level")),
			),
			ConfigStateChecks: []statecheck.StateCheck{expectValue(web, "revision", knownvalue.Int64Exact(2))},
			Check:             a.checkLevel("debug"),
		},
		resource.TestStep{
			ResourceName:      web,
			ImportState:       true,
			ImportStateVerify: true,
			// It describes the plan of the last update, which the cluster does not store.
			ImportStateVerifyIgnore: []string{"details", "report_data", "what_changes"},
		},
		// The step fails unless the plan only imports.
		resource.TestStep{ResourceName: web, ImportState: true, ImportStateKind: resource.ImportBlockWithID},
	)
}
