package acceptance

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// What is in the cluster comes back into a state: the next plan is at most an update in place.
func TestAccComponentImport(t *testing.T) {
	testneed.In(t, testneed.Smoke, testneed.CLIs, testneed.Versions)
	acceptance(t)
	ids := []string{"ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/password", "Service/NAMESPACE/web", "Deployment.apps/NAMESPACE/web"}
	forgotten := func(t *testing.T) *story {
		s := newStory(t, "import")
		s.files(shop)
		s.component()
		s.apply()
		s.removeFile("terraform.tfstate")
		return s
	}
	t.Run("with the command", func(t *testing.T) {
		s := forgotten(t)
		before := s.uids(ids...)
		s.expectSays(s.plan(), "already exists, so the apply will fail", "terraform import component.NAME NAMESPACE/web")
		said := s.terraform(failure, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/other"))
		s.expectSays(said, "Component NAMESPACE/other does not exist",
			"To import a component or Helm release of namespace NAMESPACE, use one of these IDs: NAMESPACE/web")
		s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
		versions := s.versions()
		s.expectEmptyPlan()
		s.expectSame(before)
		s.expectVersions("the import", versions)
		if web := s.web(); web.Revision != 1 || len(web.Objects) != 5 {
			t.Errorf("the state is %+v", web)
		}
		s.destroy()
	})
	t.Run("with a block, an object missing and another one changed", func(t *testing.T) {
		s := forgotten(t)
		s.delete("ConfigMap/NAMESPACE/spare")
		s.set("ConfigMap/NAMESPACE/settings", "debug", "data", "LOG_LEVEL")
		before := s.uids(ids...)
		s.file("import.tf", "import {\n  to = component.web\n  id = \"NAMESPACE/web\"\n}\n")
		said := s.plan()
		if !strings.Contains(said, "1 to import, 0 to add, 1 to change, 0 to destroy") {
			t.Errorf("the plan is not at most an update:\n%s", said)
		}
		s.apply()
		s.expectSame(before)
		s.expectExists("ConfigMap/NAMESPACE/spare")
	})
	t.Run("what kubectl has made is adopted instead", func(t *testing.T) {
		s := newStory(t, "import")
		s.makeNamespace()
		for _, manifest := range s.manifests(sections(oneDeployment)["manifests/app.yaml"] + "---" + widgetCRD) {
			s.create(manifest)
		}
		made := []string{"Deployment.apps/NAMESPACE/web", "CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP"}
		before := s.uids(made...)
		s.files(oneDeployment)
		s.file("manifests/crd.yaml", widgetCRD)
		s.component()
		said := s.terraform(failure, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
		s.expectSays(said, "There is nothing to import",
			"Objects of other tools need no import, because the component adopts them when you apply it.")
		s.expectSays(s.plan(), "2 existing objects will be adopted", "0 to destroy")
		s.apply()
		s.expectSame(before)
	})
	t.Run("ids that are none", func(t *testing.T) {
		s := newStory(t, "import")
		s.files(shop)
		s.component()
		for _, id := range []string{"web", "/web", "shop/", "shop/web/x"} {
			s.expectSays(s.terraform(failure, "import", "-no-color", "-input=false", "component.web", id), "Invalid import ID",
				"is not of the form")
		}
		said := s.terraform(failure, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/nothing"))
		s.expectSays(said, "There is nothing to import", "Component NAMESPACE/nothing does not exist in the cluster",
			"Namespace NAMESPACE contains neither components nor Helm releases.")
	})
}

// everything uses as many attributes and blocks as go together.
const everything = `
resource "component" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  path      = "base"
  source    = { files = { "base/app.yaml" = <<-EOT
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: settings}
    data: {size: "{{ .big }}", mode: "{{ .list | last }}", color: "$${COLOR}", greeting: "{{ .greeting }}"}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: limits}
    data: {n: "1"}
  EOT
  } }
  values = {
    big  = 9007199254740993
    none = null
    list = ["x", 1, true, { a = 1.5 }, "last"]
  }
  target_namespace          = "NAMESPACE"
  target_name               = "front"
  adoption_policy           = "Never"
  update_policy             = "SsaMerge"
  delete_policy             = "Delete"
  missing_namespaces_policy = "Create"
  reapply_interval          = "2h"
  ready_timeout             = "90s"
  wait                      = "Ready"
  on_not_ready              = "error"
  dependencies              = []
  additional_managed_types  = ["Coupon.example.org"]
  suspend                   = false
  sticky                    = true
  allow_remote_bases        = false
  dependency_update         = false
  skip_safeguards           = false
  skip_delete_hooks         = true
  kubernetes_version        = "1.37"
  api_versions              = ["example.org/v1"]
  ignore_fields             = { "ConfigMap/*/limits" = ["/data/n"] }
  sensitive_fields          = { "ConfigMap/*/none" = ["/data/x"] }
  values_from {
    kind = "ConfigMap"
    name = "values"
  }
  post_build {
    substitute = { COLOR = "blue" }
    patch {
      patch = "[{op: add, path: /metadata/labels, value: {patched: 'yes'}}]"
      target {
        kind = "ConfigMap"
        name = "settings"
      }
    }
    image {
      name    = "app"
      new_tag = "2"
    }
  }
  timeouts {
    create = "5m"
    delete = "4m"
  }
}
`

// All that a configuration says comes back from the record, so that the plan after an import is empty.
func TestAccComponentImportEverything(t *testing.T) {
	s := newStory(t, "everything")
	s.makeNamespace()
	s.create(map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "values"},
		"data": map[string]any{"values": "greeting: hello"}})
	s.file("main.tf", everything)
	s.apply()
	// Like the import, a refresh drops the texts that describe a plan, and sets object_list.
	s.terraform(0, "refresh", "-no-color", "-input=false")
	before := s.terraform(0, "state", "show", "-no-color", "component.web")
	s.removeFile("terraform.tfstate")
	s.file("import.tf", "import {\n  for_each = { web = \"NAMESPACE/web\" }\n  to       = component.web\n  id       = each.value\n}\n")
	versions := s.versions()
	s.expectSays(s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve"), "1 imported, 0 added, 0 changed, 0 destroyed")
	s.expectEmptyPlan()
	if diff := cmp.Diff(strings.Split(before, "\n"),
		strings.Split(s.terraform(0, "state", "show", "-no-color", "component.web"), "\n")); diff != "" {
		t.Errorf("state after the import (-before +after):\n%s", diff)
	}
	s.expectVersions("the import", versions)

	// A configuration that Terraform writes itself is as good.
	s.removeFile("terraform.tfstate")
	s.removeFile("main.tf")
	// Without the argument provider, Terraform 1.16 ignores required_providers here.
	s.file("import.tf", "import {\n  provider = component\n  to = component.web\n  id = \"NAMESPACE/web\"\n}\n")
	said := s.terraform(0, "plan", "-no-color", "-input=false", "-generate-config-out=generated.tf")
	s.expectSays(said, "1 to import, 0 to add, 0 to change, 0 to destroy")
	s.replace("import.tf", "  provider = component\n", "")
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	s.expectEmptyPlan()
	s.destroy()
}

// Secret inputs are in no record: after an import they are an update that writes nothing.
func TestAccComponentImportSecrets(t *testing.T) {
	s := newStory(t, "importsecret")
	s.files(`
-- manifests/app.yaml --
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {password: "{{ .password }}"}
`)
	s.component(`sensitive_values = yamlencode({ password = "not-in-the-record" })`)
	s.apply()
	versions := s.versions()
	s.removeFile("terraform.tfstate")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	said := s.plan()
	s.golden("import-sensitive", said)
	s.apply()
	s.expectVersions("the apply after the import", versions)
	s.destroy()
}

// Without a record the objects are found by their labels.
func TestAccComponentImportByLabel(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "bylabel")
	s.files(shop)
	s.component()
	s.apply()
	objects := s.uids("ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/password", "Service/NAMESPACE/web", "Deployment.apps/NAMESPACE/web")
	s.delete("Secret/NAMESPACE/component.web")
	s.removeFile("terraform.tfstate")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	if web := s.web(); len(web.Objects) != 5 {
		t.Errorf("%d objects were found: %v", len(web.Objects), web.Objects)
	}
	said := s.plan()
	s.golden("import-by-label", said)
	// What the plan shows as new is what the API server had added.
	s.unannounced = []string{s.place("Deployment.apps/NAMESPACE/web"), s.place("Service/NAMESPACE/web")}
	s.apply()
	s.expectSame(objects)
	s.expectNoWrites()
	s.destroy()
}

// While another run changes a component it cannot be imported.
func TestAccComponentImportHeld(t *testing.T) {
	s := newStory(t, "importheld")
	s.files(neverReadyComponent)
	s.component()
	other := s.another()
	other.files(neverReadyComponent)
	other.component()
	s.interrupted(func() bool {
		if !s.exists("Deployment.apps/NAMESPACE/web") {
			return false
		}
		said := other.terraform(failure, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
		s.expectSays(said, "Another run is changing the component", "has been locked by")
		return true
	})
}
