package acceptance

import (
	"testing"
)

// A create is planned without a cluster that it cannot use yet, and its apply fails if that remains so.
func TestAccKubeconfigOfTheRun(t *testing.T) {
	s := newStory(t, "later")
	s.files(greeting)
	s.blueprint()
	s.file("main.tf", webComponent("source = { blueprint = { "+byDigest+" } }", `values = { name = "greeting" }`))
	s.provider(`config_path = "./later"`)
	said := unwrapped(s.applyFails())
	s.expectSays(said, "The cluster of component NAMESPACE/web cannot be used yet",
		"The cluster of blueprint NAMESPACE/web cannot be used yet",
		"Error: Invalid connection settings", `later" does not exist`)

	s.file("cluster.tf", `
resource "terraform_data" "cluster" {
  provisioner "local-exec" { command = "cp KUBECONFIG later" }
}
`)
	s.blueprint("depends_on = [terraform_data.cluster]")
	s.apply()
	s.expectExists("ConfigMap/NAMESPACE/greeting")

	// An existing component has something to lose.
	s.removeFile("later")
	s.expectSays(s.refused(), "Error: Invalid connection settings")
}

// With allow_cluster_change, one run replaces the cluster and fills it.
func TestAccClusterReplacedInTheRun(t *testing.T) {
	s := newStory(t, "replaced")
	s.files(greeting)
	s.blueprint()
	s.file("main.tf", webComponent("source = { blueprint = { "+byDigest+" } }", `values = { name = "greeting" }`))
	s.file("cluster.tf", `resource "terraform_data" "cluster" { triggers_replace = "first" }`)
	s.option("cluster_id = terraform_data.cluster.id")
	s.option("allow_cluster_change = true")
	s.apply()

	s.replace("cluster.tf", "first", "second")
	s.plan("-out=saved.tfplan")
	for _, id := range []string{"ConfigMap/NAMESPACE/greeting", "Secret/NAMESPACE/component.web", "Secret/NAMESPACE/blueprint.web"} {
		s.delete(id)
	}
	s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan")
	s.expectExists("ConfigMap/NAMESPACE/greeting", "Secret/NAMESPACE/blueprint.web")
	s.expectEmptyPlan()
}
