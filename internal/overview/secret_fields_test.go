package overview

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestSecretLines(t *testing.T) {
	isSecret := func(text string) bool { return strings.HasPrefix(text, "pw") }
	for name, test := range map[string]struct {
		before, after string
		lines, texts  []string
	}{
		"a new object":         {"", `{"a/b":"pw1","c":"x"}`, []string{"A/a: gets a secret at /a~1b"}, []string{"pw1"}},
		"a secret changes":     {`{"a":"pw1"}`, `{"a":"pw2"}`, []string{"A/a: has a secret at /a"}, []string{"pw1", "pw2"}},
		"an item is removed":   {`{"a":["pw1","x"]}`, `{"a":["x"]}`, []string{"A/a: had a secret at /a/0"}, []string{"pw1"}},
		"a text is named once": {"", `{"a":"pw1","b":"pw1"}`, []string{"A/a: gets a secret at /a"}, []string{"pw1"}},
		"only another changes": {`{"a":"pw1","b":1}`, `{"a":"pw1","b":2}`, nil, nil},
	} {
		c := Change{
			Before: map[string]string{"A/a": test.before}, After: map[string]string{"A/a": test.after},
			Privacy: func(string) diff.Privacy { return diff.Privacy{} },
		}
		lines := c.SecretLines(isSecret)
		texts, complete := c.SecretTexts(strings.Join(lines, "\n"))
		if diff := cmp.Diff(test.lines, lines) + cmp.Diff(test.texts, slices.Sorted(maps.Keys(texts))); diff != "" || !complete {
			t.Errorf("%s (complete: %v): %s", name, complete, diff)
		}
	}
	if _, complete := (Change{}).SecretTexts("A/a: gets a secret at /a"); complete {
		t.Error("a field that does not exist counts as found")
	}
}
