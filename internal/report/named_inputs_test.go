package report

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestALongTextShowsTheInputsThatChangeIt(t *testing.T) {
	const long, other = `"a":"(9.0 KiB, sha256:0123456789abcdef)"`, `"a":"(9.0 KiB, sha256:fedcba9876543210)"`
	// TEXT is 60s before, and 15s after. Without want, the report shows neither.
	for name, test := range map[string]struct{ inputs, input, want string }{
		"a value":           {"values: {a: {b: [TEXT]}}", "values.a.b[0]", ` -values.a.b[0] = "60s" +values.a.b[0] = "15s"`},
		"a later file":      {`values: ["a: x", "a: TEXT"]`, "values.a", ` -values.a = "60s" +values.a = "15s"`},
		"an entry of set":   {"set: [{name: a.b, value: TEXT}]", `set["a.b"]`, ` -set["a.b"] = "60s" +set["a.b"] = "15s"`},
		"an unchanged one":  {"values: {a: x, ab: TEXT}", "values.a", ""},
		"a password":        {"values: {password: Zq81xLw7TEXT}", "values.password", ""},
		"a URL with one":    {"values: {a: 'db://me:Zq81xLw7TEXT@db'}", "values.a", ""},
		"several lines":     {`values: {a: "x\nTEXT"}`, "values.a", ""},
		"a key that is one": {"values: {a: {k9Xv2mQp7: TEXT}}", "values.a", ""},
		"a variable": {
			"post_build: {substitute: {A: TEXT}}", "post_build.substitute.A",
			` -post_build.substitute.A = "60s" +post_build.substitute.A = "15s"`,
		},
	} {
		for _, isMarked := range []bool{false, true} {
			r := updateOf(t, long, other, func(change, before, after map[string]any) {
				for text, state := range map[string]map[string]any{"60s": before, "15s": after} {
					if err := yaml.Unmarshal([]byte(strings.ReplaceAll(test.inputs, "TEXT", text)), &state); err != nil {
						t.Fatal(err)
					}
				}
				after["details"] = "ConfigMap/shop/web: .data.a: changes with " + test.input + "\n"
				change["after_sensitive"] = map[string]bool{"values": isMarked, "set": isMarked, "post_build": isMarked}
			})

			got := described(r.Components[0])
			if test.want != "" && !isMarked {
				if diff := cmp.Diff("update ConfigMap/shop/web\n.data.a ~changes with "+test.input+test.want, got); diff != "" {
					t.Errorf("%s: %s", name, diff)
				}
			} else if strings.Contains(got, "60s") || strings.Contains(got, "15s") {
				t.Errorf("%s, marked: %v: the report shows the input:\n%s", name, isMarked, got)
			}
		}
	}
}
