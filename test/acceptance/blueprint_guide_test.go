package acceptance

import (
	"fmt"
	"path/filepath"
	"testing"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestAccBlueprintsGuide(t *testing.T) {
	testneed.Slow(t)
	w := newWalkthrough(t, "modules", "blueprint", "team")
	w.file("main.tf", w.code(`resource "component_blueprint"`)+w.code("each.value"))
	w.quote("blueprints-create", ` *Order:\n( *wave .*\n)+`, w.apply())
	migrations := w.uids("Job.batch/NAMESPACE-red/migrate", "Job.batch/NAMESPACE-green/migrate", "Job.batch/NAMESPACE-blue/migrate")

	w.runKubectl(w.code("create role reader"))
	yellow := yellowTeam(w)
	yellow.file("main.tf", w.code("team-yellow"))
	yellow.apply()

	w.replace("web/app.yaml", "replicas: 1", "replicas: 2")
	w.expectSays(w.apply(), "0 added, 4 changed", ".spec.replicas: 1 -> 2", "NAMESPACE-yellow/web")
	w.expectSame(migrations)
	w.expectSays(yellow.plan(), ".spec.replicas: 1 -> 2")

	yellow.destroy()
	w.destroy()
	w.expectGone("Deployment.apps/NAMESPACE-red/web", "Secret/NAMESPACE-blueprints/blueprint.web")
}

// yellowTeam returns another state. Its user is in the group yellow, which administers only its own namespace.
func yellowTeam(w walkthrough) *story {
	w.Helper()
	w.runKubectl(`
kubectl create namespace NAMESPACE-yellow
kubectl --namespace NAMESPACE-yellow create rolebinding admin --clusterrole admin --group yellow`)
	config, err := clientcmd.LoadFromFile(w.kubeconfig)
	if err != nil {
		w.Fatal(err)
	}
	for _, user := range config.AuthInfos {
		user.Impersonate, user.ImpersonateGroups = "developer", []string{"yellow"}
	}
	yellow := w.another()
	if err := clientcmd.WriteToFile(*config, filepath.Join(yellow.path, "kubeconfig")); err != nil {
		w.Fatal(err)
	}
	yellow.provider(`config_path = "kubeconfig"`)
	yellow.replace("provider.tf", "kubernetes {", "cluster_id = \"local\"\n  kubernetes {")
	return yellow
}

// The component in the cluster eu gets a setting that only the main cluster has.
func TestAccBlueprintsGuideWithClusters(t *testing.T) {
	testneed.Slow(t)
	w := newWalkthrough(t, "modules", "blueprint", "team")
	w.runKubectl(`
kubectl create namespace NAMESPACE-platform
kubectl --namespace NAMESPACE-platform create configmap settings --from-literal domain=example.com`)
	eu := w.at(testcluster.Start(t))
	w.clusters(clusterBlock("eu", fmt.Sprintf("config_path = %q", eu.kubeconfig)), clusterBlock("us", `config_path = "KUBECONFIG"`))
	w.file("web/settings.yaml", w.code("mustLocalLookup"))
	w.file("main.tf", w.code(`["eu", "us"]`)+webComponent(
		`source = { blueprint = { namespace = "NAMESPACE-blueprints", name = "web", digest = component_blueprint.web["eu"].digest } }`,
		`cluster = "eu"`, `values = { release = "3.10" }`))
	w.apply()
	if domain := eu.field("ConfigMap/NAMESPACE/web", "data", "DOMAIN"); domain != "example.com" {
		t.Errorf("the domain is %v, want that of the main cluster", domain)
	}
}
