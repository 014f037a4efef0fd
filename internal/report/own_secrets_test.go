package report

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestOwnSecretsAreHidden(t *testing.T) {
	url := map[string][]string{"A/a": {"/url"}}
	for name, test := range map[string]struct {
		actions     []string
		data        texts
		printsLevel bool
	}{
		"the facts name the field":     {[]string{"update"}, reportData(overview.FieldFacts{SecretsBefore: url, SecretsAfter: url}), true},
		"they name only the old side":  {[]string{"update"}, reportData(overview.FieldFacts{SecretsBefore: url}), true},
		"they are unknown":             {[]string{"update"}, reportData(), false},
		"they are those of a new one":  {[]string{"delete", "create"}, reportData(overview.FieldFacts{SecretsAfter: url}), false},
		"the provider prints no value": {[]string{"update"}, reportData(overview.FieldFacts{NoValues: true}), false},
	} {
		before := state(texts{"A/a": "created (1)"}, texts{"Secret/a/b": "{}", "A/a": `{"level":"info","url":"Zq81-old"}`})
		after := state(texts{"A/a": "updated (2)"}, texts{"Secret/a/b": "{}", "A/a": `{"level":"debug","url":"Zq81-new"}`})
		after["report_data"] = test.data

		text := planOf(t, test.actions, map[string]any{"before": before, "after": after}).Markdown(CommentLimit)
		if strings.Contains(text, "Zq81") || !strings.Contains(text, ".url") || strings.Contains(text, "debug") != test.printsLevel {
			t.Errorf("%s:\n%s", name, text)
		}
	}
}
