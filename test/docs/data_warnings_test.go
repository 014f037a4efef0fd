package docs_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/report"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

func TestTroubleshootingHasTheRankedWarnings(t *testing.T) {
	const page = "templates/guides/troubleshooting.md.tmpl"
	for _, warning := range report.RankedWarnings {
		heading := "A plan warns about data"
		if warning.Threat == threat.Outage {
			heading = "A plan warns about an outage"
		}
		_, rest, _ := strings.Cut(readFile(t, page), "# "+heading+"\n")
		section, _, _ := strings.Cut(rest, "\n#")
		if !strings.Contains(section, warning.Phrase) {
			t.Errorf("%s: the section %q lacks %q", page, heading, warning.Phrase)
		}
	}
}
