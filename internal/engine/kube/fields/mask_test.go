package fields

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func parsed(t *testing.T, text string) map[string]any {
	t.Helper()
	var content map[string]any
	if err := yaml.Unmarshal([]byte(text), &content); err != nil {
		t.Fatal(err)
	}
	return content
}

func TestShow(t *testing.T) {
	long := strings.Repeat("x", elisionLimit+1)
	for name, c := range map[string]struct {
		manifest, secret string
		ignored          []string
		want             string
	}{
		"the data of a Secret is always masked":   {`{apiVersion: v1, kind: Secret, data: {a: b}}`, "/none", nil, `{apiVersion: v1, kind: Secret, data: {a: "(sensitive, v1)"}}`},
		"a secret map is masked as a whole":       {`{spec: {a: {b: c}, d: e}}`, "/spec/a", nil, `{spec: {a: "(sensitive, v1)", d: e}}`},
		"a long secret leaves no digest":          {`{a: ` + long + `}`, "/a", nil, `{a: "(sensitive, v1)"}`},
		"a long text is elided":                   {`{a: ` + long + `}`, "/none", nil, `{a: "` + Elide(long) + `"}`},
		"a text that looks like a mask is elided": {`{a: "(sensitive, v1)"}`, "/none", nil, `{a: "` + Elide(Mask(1)) + `"}`},
		"an ignored secret shows no version":      {`{spec: {a: b}}`, "/spec/a", []string{"/spec"}, `{spec: "` + IgnoredMask + `"}`},
	} {
		obj := &unstructured.Unstructured{Object: parsed(t, c.manifest)}
		text, err := EncodeMasked(obj, map[string]bool{c.secret: false}, c.ignored, func(string) string { return Mask(1) })
		if diff := cmp.Diff(parsed(t, c.want), parsed(t, text)); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
		if diff := cmp.Diff(obj.Object, FillFromLive(parsed(t, text), parsed(t, c.manifest), c.ignored)); diff != "" {
			t.Errorf("%s: filling in does not restore the object:\n%s", name, diff)
		}
	}
}

func TestElideDrifted(t *testing.T) {
	script := strings.Repeat("x", elisionLimit+1)
	for name, c := range map[string]struct{ neighbour, live, want string }{
		"a password that has shifted": {Mask(1), "tiger", DriftedMask},
		"a long text beside a mask":   {Mask(1), script + "y", Elide(script + "y")},
		"an object without masks":     {"-c", "edited", Elide("edited")},
	} {
		if got := ElideDrifted(map[string]any{"args": []any{c.neighbour, Elide(script)}}, c.live); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
