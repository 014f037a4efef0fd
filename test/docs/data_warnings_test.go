package docs_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestTroubleshootingHasTheWarningsAboutData(t *testing.T) {
	const (
		page    = "templates/guides/troubleshooting.md.tmpl"
		heading = "A plan warns about data"
	)
	_, rest, _ := strings.Cut(readFile(t, page), "# "+heading+"\n")
	section, _, _ := strings.Cut(rest, "\n#")
	for _, warning := range overview.DataWarnings {
		if !strings.Contains(section, warning.Phrase) {
			t.Errorf("%s: the section %q lacks %q", page, heading, warning.Phrase)
		}
	}
}
