package notice

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

func TestWhatTheServerKeeps(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		asked, stored string
		kept          bool
	}{
		"the same":                        {"a", "a", true},
		"another text":                    {"a", "b", false},
		"nothing":                         {"a", "null", false},
		"a quantity":                      {"1000m", "1", true},
		"a fraction of bytes":             {"1.7Gi", "1825361100800m", true},
		"another quantity":                {"1000m", "2", false},
		"a duration":                      {"60s", "1m0s", true},
		"a number":                        {"1.0", "1", true},
		"another number":                  {"1", "2", false},
		"a time":                          {"2024-01-01T01:00:00+01:00", "2024-01-01T00:00:00Z", true},
		"an address":                      {"2001:db8:0::1", "2001:db8::1", true},
		"defaults beside it":              {"{a: 1}", "{a: 1, b: 2}", true},
		"defaults in items":               {"[{a: 1}]", "[{a: 1, b: 2}]", true},
		"an item more":                    {"[a]", "[a, b]", false},
		"an item less":                    {"[a, b]", "[a]", false},
		"an empty list with a default":    {"[]", "[a]", true},
		"a null":                          {"null", "x", true},
		"an empty map that is dropped":    {"{}", "null", true},
		"a map that is dropped":           {"{a: 1}", "null", false},
		"an empty text that is dropped":   {"''", "null", true},
		"a zero that is dropped":          {"0", "null", true},
		"a false that is dropped":         {"false", "null", true},
		"a true that is dropped":          {"true", "null", false},
		"a text of spaces is not dropped": {"' '", "null", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var asked, stored any
			for text, into := range map[string]*any{test.asked: &asked, test.stored: &stored} {
				if err := yaml.Unmarshal([]byte(text), into); err != nil {
					t.Fatal(err)
				}
			}
			if got := isStoredAsAsked(asked, stored); got != test.kept {
				t.Errorf("got %v", got)
			}
		})
	}
}

func TestWhichNumbersAskForADefault(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		parent, field string
		value         int64
		want          bool
	}{
		"any node port":               {"port", "nodePort", 0, true},
		"any port for health checks":  {"spec", "healthCheckNodePort", 0, true},
		"the same port on the pods":   {"port", "targetPort", 0, true},
		"the timeout of a probe":      {"livenessProbe", "timeoutSeconds", 0, true},
		"the period of a probe":       {"readinessProbe", "periodSeconds", 0, true},
		"the successes of a probe":    {"readinessProbe", "successThreshold", 0, true},
		"the failures of a probe":     {"startupProbe", "failureThreshold", 0, true},
		"a chosen port is meant":      {"port", "targetPort", 80, false},
		"another timeout is meant":    {"spec", "timeoutSeconds", 0, false},
		"root is meant":               {"securityContext", "runAsUser", 0, false},
		"a workload without its pods": {"spec", "replicas", 0, false},
		"a probe that begins at once": {"livenessProbe", "initialDelaySeconds", 0, false},
	} {
		manifest, path := map[string]any{}, fieldpath.MakePathOrDie(c.parent, c.field)
		fields.Put(manifest, path, c.value)
		if got := asksForDefault(manifest, path); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
