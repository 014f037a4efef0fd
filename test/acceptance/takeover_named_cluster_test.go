package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A moved block looks for the release in the main cluster. Whatever it finds there, the error has the blocks that work.
func TestAccAdvisedMoveIntoANamedCluster(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "moved-named")
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}}")
	s.helmRelease()
	s.terraform(0, approved...)
	before := s.uids("ConfigMap/NAMESPACE/page")
	s.chart(`cluster = "eu"`)
	s.file("moved.tf", movedRelease)
	advisedBlocks := func(mainCluster, title string) string {
		t.Helper()
		s.provider(mainCluster)
		s.option(clusterBlock("eu", `config_path = "KUBECONFIG"`))
		said := s.refused()
		s.expectSays(said, title, "works only in the provider's main cluster")
		s.expectOmits(said, "add a moved block")
		names := strings.NewReplacer(".NAME", ".web", "CLUSTER:NAMESPACE/RELEASE", s.place("eu:NAMESPACE/web"))
		return names.Replace(s.quoted(said, `(?s)removed \{.*import \{.*?\}`))
	}
	withRelease := advisedBlocks(`config_path = "KUBECONFIG"`, "The Helm release was looked up in the main cluster")
	withoutRelease := advisedBlocks(`config_path = "`+testcluster.Start(t)+`"`, "Objects belong to a Helm release")
	s.chart(`cluster = "eu"`, `adoption_policy = "Always"`)
	s.expectSays(s.plan(), "use a removed block with destroy = false, and import helm:eu:NAMESPACE/web")
	s.chart(`cluster = "eu"`)
	unconfigured := advisedBlocks("", "No cluster is configured")
	if withoutRelease != withRelease || unconfigured != withRelease {
		t.Fatalf("the errors advise different blocks:\n%s\n%s\n%s", withRelease, withoutRelease, unconfigured)
	}

	s.file("moved.tf", withRelease)
	said := s.apply()
	s.expectSays(said, "1 to import", "0 to destroy")
	s.expectOmits(said, "a moved block")
	s.expectSame(before)
}
