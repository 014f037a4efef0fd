package acceptance

import (
	"encoding/base64"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The report about the upgrade of a public chart has no value of a Secret.
func TestAccReportOfTheCorpusHasNoSecret(t *testing.T) {
	testneed.Long(t)
	folder, err := filepath.Abs(testcorpus.Versions(t))
	if err != nil {
		t.Fatal(err)
	}
	platform := newStory(t, "reports").at(testcluster.Start(t))

	for _, name := range slices.Sorted(maps.Keys(platformCharts)) {
		t.Run(name, func(t *testing.T) {
			s := platform.part(t).another()
			chart := filepath.ToSlash(filepath.Join(folder, name))
			s.file("main.tf", fmt.Sprintf(`
resource "component" "web" {
  name      = %[1]q
  namespace = %[1]q
  source    = { helm_chart = { path = "%[2]s/old.tgz" } }
  values    = [file("%[2]s/values.yaml"), %[3]q]
  wait      = "Applied"
}
`, name, chart, platformCharts[name]))
			s.terraform(0, approved...)

			s.replace("main.tf", "old.tgz", "new.tgz")
			report := s.reportOfPlan("markdown")
			s.expectSays(report, "component.web", " to update")
			s.expectNoSecretOf(name, report)
		})
	}
}

// expectNoSecretOf fails if a text has a value of a Secret of the component NAME/NAME, plain or in base64.
func (s *story) expectNoSecretOf(name, text string) {
	s.Helper()
	objects, err := s.cluster.Objects(s.ctx, name, name)
	s.succeeds(err)
	for _, object := range objects {
		if object.GetKind() != "Secret" {
			continue
		}
		data, _, err := unstructured.NestedStringMap(object.Object, "data")
		s.succeeds(err)
		for key, encoded := range data {
			plain, err := base64.StdEncoding.DecodeString(encoded)
			s.succeeds(err)
			if encoded != "" && (strings.Contains(text, encoded) || strings.Contains(text, string(plain))) {
				s.Errorf("the report has %s of the Secret %s", key, object.GetName())
			}
		}
	}
}
