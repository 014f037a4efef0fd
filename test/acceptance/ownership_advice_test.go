package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// replacePrivateState stands for a tool that has damaged the state of the only resource.
func (s *story) replacePrivateState(private []byte) {
	s.Helper()
	text, err := os.ReadFile(filepath.Join(s.path, "terraform.tfstate"))
	s.succeeds(err)
	var stored struct {
		Resources []struct{ Instances []struct{ Private string } }
	}
	s.succeeds(json.Unmarshal(text, &stored))
	s.replace("terraform.tfstate", stored.Resources[0].Instances[0].Private, base64Of(string(private)))
}

func TestAccAdvisedImportOfADamagedState(t *testing.T) {
	acceptance(t)
	for title, damage := range map[string]func(*story){
		"Private state cannot be read": func(s *story) {
			s.replacePrivateState(fmt.Appendf(nil, `{"memory": %q}`, base64Of(`{"schema": 1, "inventory": "damaged"}`)))
		},
		"The state cannot be upgraded": func(s *story) {
			// In version 0, sensitive_values was an object.
			s.replace("terraform.tfstate", `"schema_version": 2`, `"schema_version": 0`)
			s.replace("terraform.tfstate", `"sensitive_values": null`, `"sensitive_values": "text"`)
		},
	} {
		t.Run(title, func(t *testing.T) {
			s := newStory(t, "advice-state")
			s.files(oneMap)
			s.component()
			s.apply()
			before := s.uids(oneMapID)
			damage(s)
			said := s.refused()
			s.expectSays(said, title)
			s.terraform(0, append(s.advisedCommand(said, `state rm`), "component.web")...)
			s.terraform(0, "import", "component.web", s.place("NAMESPACE/web"))
			s.apply()
			s.expectSame(before)
		})
	}
}

func TestAccAdvisedTargetBeforeAnImport(t *testing.T) {
	s := newStory(t, "advice-unknown")
	s.files(oneMap)
	s.component()
	s.apply()
	before := s.uids(oneMapID)
	s.terraform(0, "state", "rm", "component.web")
	s.provider("config_path = terraform_data.cluster.output")
	s.file("import.tf", `
resource "terraform_data" "cluster" { input = "KUBECONFIG" }
import {
  to = component.web
  id = "NAMESPACE/web"
}`)
	said := s.refused()
	s.expectSays(said, "The cluster is not known yet")
	s.terraform(0, append(s.advisedCommand(said, `apply -target=ADDRESS`, "ADDRESS", "terraform_data.cluster"), "-auto-approve")...)
	s.terraform(0, approved...)
	s.expectEmptyPlan()
	s.expectSame(before)
}

func TestAccAdvisedImportAndReconcilePolicy(t *testing.T) {
	s := newStory(t, "advice-import")
	const page = "ConfigMap/NAMESPACE/page"
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {k: ours}}")
	s.helmCLI("helm3", "install web ./chart --create-namespace")
	before := s.uids(page)
	s.chart()
	s.terraform(0, strings.Fields(strings.Replace(s.quoted(s.refused(), `import component\..*`), "NAME", "web", 1))...)
	s.apply()
	s.expectSame(before)

	resource, name := s.resource(page)
	if _, err := resource.Patch(s.ctx, name, types.MergePatchType, []byte(`{"data": {"k": "theirs"}}`),
		metav1.PatchOptions{FieldManager: "an-operator"}); err != nil {
		t.Fatal(err)
	}
	s.chart(s.advised(warnings(s.plan()), "reconcile_policy"))
	s.unannounced = []string{s.place(page)} // The refresh has entered the drift in changes, before the policy applies.
	s.apply()
	s.expectPrinted("theirs", page, "data", "k")
}

func TestAccAdvisedImportAfterADestroyWithAnOlderState(t *testing.T) {
	s := newStory(t, "advice-older")
	s.files(oneMap)
	s.component()
	s.apply()
	// Another state installs the component again, so that the first one is out of date.
	s.delete("Secret/NAMESPACE/component.web")
	later := s.another()
	later.files(oneMap)
	later.component()
	later.terraform(0, approved...)

	said := s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	_, ofApply, _ := strings.Cut(said, "was not deleted")
	s.expectSays(ofApply, "If no resource manages the component")
	s.expectExists(oneMapID)
	s.importAsAdvised(ofApply)
	s.destroy()
}
