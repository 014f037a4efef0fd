package acceptance

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// moduleOfTheGuide begins a story in a copy of the example module. Its namespaces begin with that of the story.
func moduleOfTheGuide(t *testing.T) *story {
	t.Helper()
	s := newStory(t, "shop")
	s.removeFile("provider.tf")
	s.succeeds(os.CopyFS(s.path, os.DirFS(root+"/examples/module")))
	s.replace("shops.tf", "~/.kube/config", "KUBECONFIG")
	s.replace("shops.tf", `"shop-${each.key}"`, `"NAMESPACE-${each.key}"`)
	s.replace("modules/checkout/main.tf", `"shop-checkout"`, `"NAMESPACE"`)
	s.terraform(0, "get")
	s.terraform(0, "-chdir=modules/shop", "get")
	return s
}

// The example module follows the guides about modules and pipelines, whose output comes from here.
func TestAccModuleOfTheGuides(t *testing.T) {
	s := moduleOfTheGuide(t)
	s.terraform(0, approved...)

	s.replace("shops.tf", "{ replicas = 1 }", `{ replicas = 1, image = { tag = "1.29" } }`)
	// The guide drops the lines with backticks that codefile adds, so the report's own fences use tildes.
	report := strings.NewReplacer("-xxxxxx", "", "```", "~~~").Replace(s.report(0))
	s.goldenPage(plansOfTheGuide+"report.md", report)
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
}

func TestAccWhatAMockLacks(t *testing.T) {
	s := moduleOfTheGuide(t)
	s.useCLI(testneed.Program(t, "terraform-current"))
	const bareMock = "mock_provider \"component\" {}\nrun \"apply\" {}\n"

	s.file("tests/root.tftest.hcl", bareMock)
	s.expectSays(s.terraform(failure, "test", "-no-color"), "No ephemeral resource types in mock providers")

	s.file("modules/shop/tests/inputs.tftest.hcl", bareMock)
	s.expectSays(s.terraform(failure, "-chdir=modules/shop", "test", "-no-color", "-var=namespace=test"), "Missing map element")

	s.succeeds(os.CopyFS(filepath.Join(s.path, "mocks"), os.DirFS("testdata/mocks")))
	s.expectSays(s.terraform(0, "-chdir=mocks", "test", "-no-color"), "1 passed, 0 failed")
	s.file("mocks/defaults.tftest.hcl", bareMock)
	s.expectSays(s.terraform(failure, "-chdir=mocks", "test", "-no-color"), "digest", "dependencies")
}

const (
	shopLogin     = "Secret/NAMESPACE-production/login"
	shopWorkload  = "Deployment.apps/NAMESPACE-production/shop"
	checkoutLogin = "Secret/NAMESPACE/shop"
	checkoutPods  = "Deployment.apps/NAMESPACE/checkout"
)

// The module of the guide is tested, feeds a second module, gets a new password, and is renamed.
func TestAccLifeOfAModule(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	testneed.Slow(t)
	s := moduleOfTheGuide(t)
	s.replace("shops.tf", "    staging    = { replicas = 1 }\n", "")
	s.testModuleOfTheGuide()

	s.terraform(0, approved...)
	s.expectEmptyPlan()
	// The data source does not see the cluster's kinds, so it would fail the plan of a chart that requires one.
	s.expectOmits(string(contentOf(s.path, "terraform.tfstate")), "component_render")
	address, _ := s.field("Service/NAMESPACE-production/shop", "spec", "clusterIP").(string)
	s.expectPrinted("http://"+address, checkoutPods, "spec", "template", "spec", "containers")
	first := s.sharedPassword()

	// One run gives both modules the new password, and restarts the pods of both.
	s.replace("shops.tf", "default = 1", "default = 2")
	s.expectOmits(s.plan("-out=saved.tfplan"), "will not restart")
	s.applySaved(0)
	s.expectEmptyPlan()
	second := s.sharedPassword()
	if second == first {
		t.Error("the password is the former one")
	}
	for _, workload := range []string{shopWorkload, checkoutPods} {
		if revision := s.get(workload).GetAnnotations()["deployment.kubernetes.io/revision"]; revision != "2" {
			t.Errorf("%s has had %s pod templates, want 2", workload, revision)
		}
	}

	objects := s.uids(shopLogin, shopWorkload)
	s.replace("shops.tf", `module "shop"`, `module "store"`)
	s.replace("checkout.tf", "module.shop", "module.store")
	s.terraform(0, "get")
	s.expectSays(s.refused(), "The component already exists", "add a moved block")
	s.file("moved.tf", "moved {\n  from = module.shop\n  to   = module.store\n}\n")
	s.expectSays(s.terraform(0, approved...), "0 added, 0 changed, 0 destroyed")
	s.expectSame(objects)
	if s.sharedPassword() != second {
		t.Error("the rename has changed the password")
	}

	s.destroy("checkout")
	s.expectGone(shopLogin, shopWorkload)
}

// sharedPassword returns the encoded password of the shop, which the second module must have, and the state must lack.
func (s *story) sharedPassword() string {
	s.Helper()
	password, _ := s.field(shopLogin, "data", "password").(string)
	if password == "" || s.field(checkoutLogin, "data", "password") != password {
		s.Error("the two modules have different passwords")
	}

	plain, err := base64.StdEncoding.DecodeString(password)
	s.succeeds(err)
	s.expectOmits(string(contentOf(s.path, "terraform.tfstate")), password, string(plain))
	return password
}

// testModuleOfTheGuide runs the module's tests without and with a cluster.
func (s *story) testModuleOfTheGuide() {
	s.Helper()
	s.expectSays(s.terraform(0, "-chdir=modules/shop", "test", "-no-color"), "3 passed, 0 failed")

	config, err := clientcmd.LoadFromFile(s.kubeconfig)
	s.succeeds(err)
	file := filepath.Join("modules", "shop", "cluster-tests", "install.tftest.hcl")
	s.replace(file, "~/.kube/config", "KUBECONFIG")
	s.replace(file, "kind-kind", config.CurrentContext)
	s.replace(file, "shop-test", "NAMESPACE-test")

	// The second run finds what the first one has left.
	for range 2 {
		s.expectSays(s.terraform(0, "-chdir=modules/shop", "test", "-no-color", "-test-directory=cluster-tests"), "2 passed, 0 failed")
		s.expectExists("Namespace/NAMESPACE-test")
		s.expectGone("Deployment.apps/NAMESPACE-test/shop", "Service/NAMESPACE-test/shop", "Secret/NAMESPACE-test/login",
			"Secret/NAMESPACE-test/component.shop")
	}
}
