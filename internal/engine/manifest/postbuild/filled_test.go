package postbuild

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSubstitutedFields(t *testing.T) {
	const widget = `{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, spec: {a: ["${V}"], b: 17}}`
	for name, c := range map[string]struct {
		value, patch string
		want         map[string]string
	}{
		"a decimal keeps its text":    {value: "100.0", want: map[string]string{"/spec/a/0": "100.0"}},
		"a word can only be a string": {value: "many", want: map[string]string{"/spec/a/0": ""}},
		"quotes decide the type":      {value: "'17'", want: map[string]string{"/spec/a/0": ""}},
		"the parts of a value count": {
			value: "{k: [1.10]}", want: map[string]string{"/spec/a/0": "", "/spec/a/0/k": "", "/spec/a/0/k/0": "1.10"},
		},
		"a patch moves the value":    {"17", "[{op: add, path: /spec/a/0, value: 3}]", map[string]string{"/spec/a/1": "17"}},
		"a patch replaces the value": {"17", "[{op: replace, path: /spec/a/0, value: 3}]", map[string]string{}},
	} {
		spec := Spec{Variables: map[string]string{"V": c.value}}
		if c.patch != "" {
			spec.Patches = []Patch{{Patch: c.patch, Target: &Target{Kind: "Widget"}}}
		}
		out, err := Apply(t.Context(), manifestsOf(t, widget), spec, options)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got := map[string]string{}
		for _, field := range out[0].Substituted {
			got[field.Pointer] = field.Text
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
