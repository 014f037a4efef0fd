package report

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// hiddenUpdate returns the report about a field of which the provider only names the input. The inputs and their marks are
// YAML, in which TEXT is 60s before, and 15s after.
func hiddenUpdate(t *testing.T, was, is, inputs, marks, input string) *Report {
	t.Helper()
	decode := func(text string, into map[string]any) map[string]any {
		if err := yaml.Unmarshal([]byte(text), &into); err != nil {
			t.Fatal(err)
		}
		return into
	}
	field := overview.Field{Path: ".data.a", Hides: true, Inputs: []string{input}, Lines: []diff.Line{{Sign: "~", Text: "changes"}}}
	return updateOf(t, was, is, func(change, before, after map[string]any) {
		decode(strings.ReplaceAll(inputs, "TEXT", "60s"), before)
		decode(strings.ReplaceAll(inputs, "TEXT", "15s"), after)
		after["report_data"] = reportData(overview.FieldFacts{Fields: map[string][]overview.Field{"ConfigMap/shop/web": {field}}})
		change["before_sensitive"] = decode(marks, map[string]any{})
		change["after_sensitive"] = change["before_sensitive"]
	})
}

func TestAHiddenFieldShowsItsInputsWithoutAMark(t *testing.T) {
	const long, other = `"a":"(9.0 KiB, sha256:0123456789abcdef)"`, `"a":"(9.0 KiB, sha256:fedcba9876543210)"`
	for name, test := range map[string]struct {
		inputs, input string
		isShown       bool
	}{
		"a value":           {"values: {a: {b: [TEXT]}}", "values.a.b[0]", true},
		"a later file":      {`values: ["a: x", "a: TEXT"]`, "values.a", true},
		"an entry of set":   {"set: [{name: a.b, value: TEXT}]", `set["a.b"]`, true},
		"a variable":        {"post_build: {substitute: {A: TEXT}}", "post_build.substitute.A", true},
		"an unchanged one":  {"values: {a: x, ab: TEXT}", "values.a", false},
		"a password":        {"values: {password: Zq81xLw7TEXT}", "values.password", false},
		"a URL with one":    {"values: {a: 'db://me:Zq81xLw7TEXT@db'}", "values.a", false},
		"a key that is one": {"values: {a: {k9Xv2mQp7: TEXT}}", "values.a", false},
	} {
		for _, marks := range []string{"{}", "{values: true, set: true, post_build: true}"} {
			got := described(hiddenUpdate(t, long, other, test.inputs, marks, test.input).Components[0])
			if test.isShown && marks == "{}" {
				if diff := cmp.Diff("update ConfigMap/shop/web\n.data.a ~changes\n"+test.input+` -"60s" +"15s"`, got); diff != "" {
					t.Errorf("%s: %s", name, diff)
				}
			} else if strings.Contains(got, "60s") || strings.Contains(got, "15s") || !strings.Contains(got, "~changes") {
				t.Errorf("%s with the marks %s: want the provider's line without the input:\n%s", name, marks, got)
			}
		}
	}
}

func TestMarksDecideWhatTheReportAdds(t *testing.T) {
	const quoted = ".data.a ~changes"
	for name, test := range map[string]struct {
		inputs, marks, want string
		advises             bool
	}{
		"no mark":                  {"values: {a: TEXT}", "{}", `.data.a -"every 60s" +"every 15s"`, false},
		"another input is marked":  {"values: {a: TEXT, b: Zq81xLw7}", "values: {b: true}", quoted + "\n" + `values.a -"60s" +"15s"`, false},
		"the input is marked":      {"values: {a: TEXT}", "values: {a: true}", quoted, false},
		"its document is marked":   {`values: ["{a: TEXT, b: shop}"]`, "values: [true]", quoted, true},
		"all of values are marked": {"values: {a: TEXT, b: shop}", "values: true", quoted, true},
		"another document is marked": {
			`values: ["a: TEXT", "b: shop"]`, "values: [false, true]", quoted + "\n" + `values.a -"60s" +"15s"`, false,
		},
	} {
		r := hiddenUpdate(t, `"a":"every 60s"`, `"a":"every 15s"`, test.inputs, test.marks, "values.a")
		if diff := cmp.Diff("update ConfigMap/shop/web\n"+test.want, described(r.Components[0])); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}

		r.Components = append(r.Components, r.Components[0])
		for _, text := range []string{r.Markdown(CommentLimit), page(t, r)} {
			if n := strings.Count(text, "move the secret to sensitive_values"); n > 1 || (n == 1) != test.advises {
				t.Errorf("%s: the advice appears %d times:\n%s", name, n, text)
			}
		}
	}
}

func TestAPasswordInAMarkedDocumentStaysMasked(t *testing.T) {
	r := hiddenUpdate(t, `"a":"1"`, `"a":"2"`, `values: ["{password: Zq81xLw7, name: orders}"]`, "values: [true]", "values.a")
	r.Messages = []Message{{Severity: "error", Summary: "orders refuses Zq81xLw7"}}
	if got := r.Errors()[0].Summary; got != "orders refuses (sensitive)" {
		t.Error(got)
	}
}
