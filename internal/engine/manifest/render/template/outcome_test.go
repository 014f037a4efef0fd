package template

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// TestEscapes: whatever a path looks like, readFile reads files of the folder
// and included ones only.
func TestEscapes(t *testing.T) {
	for _, name := range []string{
		"../secret", "../../etc/passwd", "/etc/passwd", "/app/a.yaml", "..", "", ".", "sub/../../secret", "./../secret", "..\\secret",
		"%2e%2e/secret", "..%2fsecret", "file:///etc/passwd", "sub/../../app/../secret", "....//secret", "\x00../secret",
	} {
		in := input(map[string]string{"secret": "secret", "app/sub/x": "", "app/a.yaml": "{{ readFile .name }}"})
		in.Path, in.Values = "app", map[string]any{"name": name}
		if _, err := Evaluate(t.Context(), in); err == nil || !strings.Contains(err.Error(), "does not exist in the folder") {
			t.Errorf("readFile %q gives %v", name, err)
		}
	}
}

func TestCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	in := input(map[string]string{"a": `{{ lookup "v1" "Pod" "a" "b" }}`, "b": "{{ range 9223372036854775807 }}{{ end }}"})
	in.Lookup = func(lookup.Query) (map[string]any, error) {
		cancel()
		return nil, nil
	}
	if result, err := Evaluate(ctx, in); !errors.Is(err, context.Canceled) || result != nil {
		t.Errorf("it gives %v and %v", result, err)
	}
}

// TestOthers: files that fail do not hide what the others give.
func TestOthers(t *testing.T) {
	result, err := Evaluate(t.Context(), input(map[string]string{"a": "{{ .x }}", "b": "{{ name }}", "c": ""}))
	if err == nil {
		t.Fatal("there is no error")
	}
	if diff := cmp.Diff(map[string]string{"b": "shop", "c": ""}, contents(t, result)); diff != "" {
		t.Errorf("files (-want +got):\n%s", diff)
	}
}

// TestLines: each line of the output has the line of the template that gave it.
func TestLines(t *testing.T) {
	in := input(map[string]string{
		"_h.tpl": "{{ define \"h\" }}h1\nh2{{ end }}",
		"a.yaml": "one\n{{- if true }}\ntwo: {{ name }}\n{{- end }}\n{{ range until 2 }}\nthree\n  {{ . }}: x\n{{ end }}\n{{ include \"h\" . }}\n{{ template \"h\" . }}\nlast\n",
	})
	result, err := Evaluate(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]int{"one": 1, "two: shop": 3, "three": 6, "0: x": 7, "1: x": 7, "last": 11}
	for i, line := range strings.Split(contents(t, result)["a.yaml"], "\n") {
		if number, ok := want[strings.TrimSpace(line)]; ok {
			if got := result.Line("a.yaml", i+1); got != number {
				t.Errorf("%q is from line %d, want %d", line, got, number)
			}
			delete(want, strings.TrimSpace(line))
		}
	}
	if len(want) > 0 {
		t.Errorf("the output has no %v", want)
	}
	if got := result.Text("a.yaml", 3); got != "two: {{ name }}" {
		t.Errorf("line 3 is %q", got)
	}
}
