package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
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

// The user has no permission at all, not even to identify the cluster, until the run grants it.
func TestAccAccessOfTheRun(t *testing.T) {
	s := newStory(t, "access")
	s.file("manifests/settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}")
	config, err := clientcmd.LoadFromFile(s.kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	for _, user := range config.AuthInfos {
		user.Impersonate = s.namespace
	}
	if err := clientcmd.WriteToFile(*config, filepath.Join(s.path, "newcomer")); err != nil {
		t.Fatal(err)
	}
	s.provider(`config_path = "./newcomer"`)
	s.component()
	s.expectSays(unwrapped(s.applyFails()), "1 to add", "cannot be used yet", "Error: The provider needs cluster_id")

	s.file("access/binding.yaml", `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: NAMESPACE},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: NAMESPACE}]}`)
	s.file("access.tf", `
provider "component" {
  alias = "admin"
  kubernetes { config_path = "KUBECONFIG" }
}

resource "component" "access" {
  provider  = component.admin
  name      = "access"
  namespace = "NAMESPACE"
  source    = { directory = "./access" }
}
`)
	s.component("depends_on = [component.access]")
	s.expectSays(s.apply(), "ClusterRoleBinding.rbac.authorization.k8s.io/NAMESPACE: to add")
	s.expectExists("ConfigMap/NAMESPACE/settings")
}

// Terraform's second plan must not fall back to fewer known values. Another alias still may.
func TestAccClusterLostBetweenThePlans(t *testing.T) {
	s := newStory(t, "lostcluster")
	s.file("manifests/settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}")
	kubeconfig, err := os.ReadFile(s.kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	s.file("lost", string(kubeconfig))
	s.provider(`config_path = "./lost"`)
	s.component("depends_on = [terraform_data.loss]")
	s.file("cluster.tf", `
resource "terraform_data" "loss" {
  provisioner "local-exec" { command = "rm lost" }
}

provider "component" {
  alias = "other"
  kubernetes { config_path = "./other" }
}

resource "component" "other" {
  provider   = component.other
  name       = "web"
  namespace  = "NAMESPACE"
  source     = { directory = "./manifests" }
  depends_on = [component.web]
}
`)
	said := unwrapped(s.applyFails())
	s.expectSays(said, "3 to add", "Error: Invalid connection settings", `lost" does not exist`)
	if strings.Contains(said, "inconsistent") {
		t.Errorf("Terraform blames the provider:\n%s", said)
	}
	s.expectSays(s.plan(), "2 to add", "cannot be used yet") // The next run begins anew.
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
