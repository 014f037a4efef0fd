package provider_test

import (
	"regexp"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
)

func TestAccRenderDataSource(t *testing.T) {
	a := newTestAcc(t)
	a.run(resource.TestStep{
		Config: a.config(`
data "component_render" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  source    = { files = { "settings.yaml" = ` + settings("info") + ` } }
}
`),
		ConfigStateChecks: []statecheck.StateCheck{
			expectValue("data.component_render.web", "objects", knownvalue.MapExact(map[string]knownvalue.Check{
				"ConfigMap/" + a.namespace + "/settings": knownvalue.StringRegexp(regexp.MustCompile(`"level":\s*"info"`)),
			})),
		},
	})
}

func TestAccStatusDataSource(t *testing.T) {
	a := newTestAcc(t)
	a.run(resource.TestStep{
		Config: a.config(componentConfig("info") + `
data "component_status" "web" {
  name      = component.web.name
  namespace = component.web.namespace
}

data "component_status" "missing" {
  name      = "missing"
  namespace = component.web.namespace
}
`),
		ConfigStateChecks: []statecheck.StateCheck{
			expectValue("data.component_status.web", "exists", knownvalue.Bool(true)),
			expectValue("data.component_status.web", "ready", knownvalue.Bool(true)),
			expectValue("data.component_status.web", "revision", knownvalue.Int64Exact(1)),
			expectValue("data.component_status.missing", "exists", knownvalue.Bool(false)),
		},
	})
}

func TestAccOverviewDataSource(t *testing.T) {
	a := newTestAcc(t)
	a.run(resource.TestStep{
		Config: a.config(componentConfig("info") + `
data "component_overview" "all" {
  namespace = component.web.namespace
}
`),
		ConfigStateChecks: []statecheck.StateCheck{
			expectValue("data.component_overview.all", "ready", knownvalue.Bool(true)),
			expectValue("data.component_overview.all", "components", knownvalue.MapExact(map[string]knownvalue.Check{
				a.namespace + "/web": knownvalue.StringExact("Healthy"),
			})),
		},
	})
}
