package values

import (
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func afterFirstText(second types.String) types.Dynamic {
	return types.DynamicValue(types.ListValueMust(types.StringType, []attr.Value{types.StringValue("a: {b: 1}"), second, types.StringNull()}))
}

func TestValuesAsTexts(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                                `{"a":{"b":1}}`,
		"# nothing\n":                     `{"a":{"b":1}}`,
		"a: null":                         `{"a":null}`,
		`{"a": {"c": 2}}`:                 `{"a":{"b":1,"c":2}}`,
		"\ufeff---\r\na:\r\n  b: 2  \r\n": `{"a":{"b":2}}`,
		"a: [0440, 2024-03-01, yes]":      `{"a":[288,"2024-03-01",true]}`,
	} {
		if got, _, err := Of(afterFirstText(types.StringValue(text))); err != nil || object.LeafText(got) != want {
			t.Errorf("%q: got %v, %v", text, got, err)
		}
	}
	if _, unknown, err := Of(afterFirstText(types.StringUnknown())); err != nil || !slices.Equal(unknown, []string{"[1]"}) {
		t.Errorf("the unknown entries are %v, %v", unknown, err)
	}
}

func TestInvalidValuesTexts(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a:\n\tb: hidden": "line 2: found character",
		"a: *hidden":      "anchors",
		"a: !!int hidden": "tags",
		"a: {{ hidden }}": "keys",
		"hidden.yaml":     "To use a file",
	} {
		_, _, err := Of(afterFirstText(types.StringValue(text)))
		if err == nil || !strings.HasPrefix(err.Error(), "entry [1]: ") || !strings.Contains(err.Error(), want) ||
			strings.Contains(err.Error(), "hidden") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestValuesBeyondTheLimitForAliases(t *testing.T) {
	t.Parallel()
	text := "a: &a " + strings.Repeat("hidden", 20_000) + "\nb: [" + strings.Repeat("*a, ", 100) + "]"
	for attribute, value := range inEachAttribute(text) {
		if _, _, err := Read(value, 3); err == nil || !strings.Contains(err.Error(), "aliases") || strings.Contains(err.Error(), "hidden") {
			t.Errorf("%s: got %v", attribute, err)
		}
	}
}

// inEachAttribute returns a text with the types of the attributes that take one.
func inEachAttribute(text string) map[string]attr.Value {
	return map[string]attr.Value{"values": types.DynamicValue(types.StringValue(text)), "sensitive_values": types.StringValue(text)}
}

func TestOnlyHelm4RefusesALaterDocument(t *testing.T) {
	t.Parallel()
	// Each of these documents stays below the limit for aliases.
	aliases := "a: &a " + strings.Repeat("hidden", 5_000) + "\nb: [" + strings.Repeat("*a, ", 100) + "]\n---\n"
	for later, want := range map[string]string{
		"b:\n\tc: hidden": "line 4",
		"b: *hidden":      "not valid YAML",
		"b: !!int hidden": "not valid YAML",
		"- hidden":        "must contain a map",
		aliases + aliases: "aliases",
	} {
		for attribute, value := range inEachAttribute("a: &hidden 1\n---\n" + later) {
			if got, _, err := Read(value, 3); err != nil || object.LeafText(got) != `{"a":1}` {
				t.Errorf("%s, %.30q: Helm 3 gets %v, %v", attribute, later, got, err)
			}
			if _, _, err := Read(value, 4); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hidden") {
				t.Errorf("%s, %.30q: got %v, want %q", attribute, later, err, want)
			}
		}
	}
}

// A new value of such a text would restart pods after an upgrade of the provider.
func TestOneDocumentMeansTheSameToBothVersions(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"", "# nothing\n", "null", "{}", "a: null", "a: |\n  no final line break", "a: |+\n  b\n\n---\n", "--- {a: 1}",
		"%YAML 1.1\n---\na: 1\n...\n", "\ufeff---\r\na: 1\r\n", "a: 1\n...\nb: 2\n", "a: |\n  ---\n  b\n",
	} {
		for attribute, value := range inEachAttribute(text) {
			want, _, err3 := Read(value, 3)
			got, _, err4 := Read(value, 4)
			if err3 != nil || err4 != nil || object.LeafText(got) != object.LeafText(want) {
				t.Errorf("%s, %q: got %v, %v, want %v, %v", attribute, text, got, err4, want, err3)
			}
		}
	}
}
