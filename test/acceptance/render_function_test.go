package acceptance

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Files of values are merged as Helm merges them; the provider is not configured for that.
func TestAccMergeValues(t *testing.T) {
	s := newStory(t, "merge")
	s.files(`
-- a.yaml --
image: {name: web, tag: "1"}
list: [1, 2]
count: 9007199254740991
-- b.yaml --
image: {tag: "1.10"}
list: [3]
gone: null
`)
	s.file("main.tf", `
output "values" {
  value = provider::component::merge_values(file("a.yaml"), yamldecode(file("b.yaml")), { image = { pull = true } })
}
`)
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	var got map[string]any
	if err := json.Unmarshal([]byte(s.terraform(0, "output", "-json", "values")), &got); err != nil {
		t.Fatal(err)
	}
	want := map[string]any{
		"image": map[string]any{"name": "web", "tag": "1.10", "pull": true}, "list": []any{3.0}, "count": 9007199254740991.0, "gone": nil,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	s.file("main.tf", `
output "values" {
  value = provider::component::merge_values({}, "a.yaml")
}
`)
	s.expectSays(s.refused(), "Invalid value for", "To use a file, write file")
}
