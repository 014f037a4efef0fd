package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/test/live"
)

// Another cluster under the same name is an error, unless it is said that the component moves.
func TestAccComponentClusterChange(t *testing.T) {
	s := newStory(t, "moves")
	s.files(shop)
	s.component()
	s.apply()
	before := s.web()

	other := testcluster.Start(t)
	s.file("provider.tf", strings.ReplaceAll(providerWith, "CONFIG", other))
	said := problems(s.refused())
	s.expectSays(said, "Error: The provider points to a different cluster", "allow_cluster_change = true", "Nothing was changed")
	s.golden("cluster-refused", said)
	s.expectSays(s.terraform(0, "plan", "-no-color", "-input=false", "-refresh-only"), "was not refreshed", "No changes.")
	s.expectSays(s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve"), "The provider points to a different cluster",
		"Nothing was deleted")
	if web := s.web(); web.Status != before.Status || len(web.Objects) != len(before.Objects) {
		t.Errorf("the state became %v", web)
	}

	s.file("provider.tf", strings.NewReplacer("CONFIG", other, "# more", s.advised(said, "allow_cluster_change")).Replace(providerWith))
	s.golden("cluster-change", s.plan())
	s.apply()
	s.expectExists("ConfigMap/NAMESPACE/settings")
	moved := *s.world
	var err error
	moved.cluster, err = live.Connect(other)
	if err != nil {
		t.Fatal(err)
	}
	there := *s
	there.world = &moved
	there.expectExists("ConfigMap/NAMESPACE/settings", "Deployment.apps/NAMESPACE/web")
	there.destroy()
	s.expectExists("ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/component.web")
}

const providerWith = `
terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

provider "component" {
  kubernetes {
    config_path = "CONFIG"
  }
  # more
}
`
