package sensitive

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestWhichPartsOfAMessageAreMasked(t *testing.T) {
	for name, c := range map[string]struct {
		message string
		others  []string
		want    string
	}{
		"nothing differs":            {"no class", []string{"no class"}, "no class"},
		"a word between two secrets": {"it is abc or def here now", []string{"it is bcd or efg here now"}, "it is MASK or MASK here now"},
		"the number of words varies": {"it is a b, not more", []string{"it is c, not more"}, "it is MASK, not more"},
		"one message ends earlier":   {"no key key", []string{"no key"}, "no keyMASK"},
		"exactly half is the same":   {"bad: abc,", []string{"bad: defg;"}, "bad: MASKMASK"},
		"it is only the value":       {"abc", []string{"bcd"}, "MASK"},
		"it is another problem":      {"no class is set", []string{"a wrong port"}, "no class is set"},
		"the second has the problem": {"the key abc is short", []string{"the port is wrong", "the key bcd is short", "the end"}, "the key MASK is short"},
		"only its end is the same":   {"abc is far too short", []string{"no port", "bcd is far too short"}, "MASK is far too short"},
	} {
		want := strings.ReplaceAll(c.want, "MASK", redact.Redacted)
		if got := maskDifferences(c.message, closestTo(c.message, c.others)); got != want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestErrorsHideEachSortOfSecret(t *testing.T) {
	const (
		password = "S3cr3t-Zq9-Long"
		found    = `{{ $found := (lookup "v1" "Secret" "app" "db").data.password | b64dec }}`
	)
	for name, template := range map[string]string{
		"a part of a looked-up value":    found + `{{ fail (printf "it begins with %s, which is weak" (trunc 6 $found)) }}`,
		"a looked-up value that decides": found + `{{ if hasPrefix "S3" $found }}{{ fail (print "not " $found) }}{{ end }}`,
		"the text of a decrypted file":   `{{ fail "not from-a-file" }}`,
	} {
		in := helmChart(t, map[string]string{"templates/x.yaml": template})
		in.Secrets.Decrypted = []string{"from-a-file"}
		in.Lookup = func(lookup.Query) (map[string]any, error) {
			return secretNamed("db", map[string]string{"password": password}), nil
		}
		_, err := new(Renderer).Render(t.Context(), in)
		if text := fmt.Sprint(err); !strings.Contains(text, redact.Redacted) || strings.Contains(text, "S3cr") || strings.Contains(text, "from-a-file") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
