package acceptance

import (
	"strings"
	"testing"
)

// The guide about cloud clusters shows both forms.
func TestAccClustersOfAModuleWithComponents(t *testing.T) {
	const required = `
terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}
`
	s := newStory(t, "created")
	s.file("platform/main.tf", required+`
variable "name" {}
resource "terraform_data" "cluster" { input = "KUBECONFIG" }
output "kubeconfig" { value = terraform_data.cluster.output }

resource "component" "add_on" {
  cluster   = var.name
  name      = var.name
  namespace = "NAMESPACE"
  source    = { files = { "a.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: ${var.name}}}" } }
}
`)
	s.file("main.tf", `
module "platform" {
  for_each = toset(["eu", "us"])
  source   = "./platform"
  name     = each.key
}
`)
	provider := func(blocks string) { s.file("provider.tf", required+"provider \"component\" {"+blocks+"}\n") }
	provider(`
  dynamic "cluster" {
    for_each = module.platform
    content {
      name        = cluster.key
      config_path = cluster.value.kubeconfig
    }
  }
`)
	s.terraform(0, "get")
	s.expectSays(s.refused(), "Error: Cycle")

	const block = `
  cluster {
    name        = "eu"
    config_path = module.platform["eu"].kubeconfig
  }
`
	provider(block + strings.ReplaceAll(block, `"eu"`, `"us"`))
	s.expectSays(s.apply(), "ConfigMap/NAMESPACE/eu: to add", "ConfigMap/NAMESPACE/us: to add")
	s.expectExists("ConfigMap/NAMESPACE/eu", "ConfigMap/NAMESPACE/us")
	s.expectSays(s.destroy("eu", "us"), `- object_list = [ - "ConfigMap/NAMESPACE/eu", ]`)
}
