package inputs

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func assignments(entries ...string) []component.Assignment {
	var all []component.Assignment
	for i, entry := range entries {
		name, value, _ := strings.Cut(entry, "=")
		all = append(all, component.Assignment{Attribute: component.SetInput, Index: i, Name: name, Value: value})
	}
	return all
}

func TestPrecedenceOfAssignments(t *testing.T) {
	t.Parallel()
	var in Set
	err := in.merge(layersOf(component.Content{
		Values:       map[string]any{"a": int64(1), "b": int64(1)},
		Set:          assignments("b=0", "b=2", "c=2"),
		Sensitive:    map[string]any{"c": int64(3), "d": int64(3)},
		SetSensitive: assignments("d=4", "e=4"),
		WriteOnly:    map[string]any{"e": int64(5)},
	}))
	if got := object.LeafText(in.Values); err != nil || got != `{"a":1,"b":2,"c":3,"d":4,"e":5}` {
		t.Errorf("got %s, %v", got, err)
	}
	if diff := cmp.Diff([]string{"/b", "/d"}, in.Integers); diff != "" {
		t.Error(diff)
	}
}

func TestSecretAssignmentsHideOnlyTheirItems(t *testing.T) {
	t.Parallel()
	given := map[string]any{"env": []any{"public", map[string]any{"name": "A"}}}
	var in Set
	if err := in.merge(layersOf(component.Content{Values: given,
		SetSensitive: assignments("env[1].value=acegikmo", "env[2]=omkigeca")})); err != nil {
		t.Fatal(err)
	}
	want := []string{
		`{"env":["public",{"name":"A"}]}`,
		`{"env":["public",{"name":"A","value":"acegikmo"},"omkigeca"]}`,
		`{"env":["public",{"name":"A","value":"bdfhjlnp"},"pnljhfdb"]}`,
		"(sensitive) public (sensitive)",
	}
	got := []string{object.LeafText(given), object.LeafText(in.Values), object.LeafText(in.Alternatives[0].Values),
		redact.New(in.Sensitive).Redact("acegikmo public omkigeca")}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestInvalidAssignments(t *testing.T) {
	t.Parallel()
	for entry, want := range map[string]string{
		"hosts[a]=hidden":       "not a valid path",
		"hosts[0=hidden":        "not a valid path",
		"hosts[-1]=hidden":      "not a valid path",
		"hosts[9999999]=hidden": "not a valid path",
		"a..b=hidden":           "not a valid path",
		".a=hidden":             "not a valid path",
		"=hidden":               "not a valid path",
		"image.tag=hidden":      "earlier values",
		"image[0]=hidden":       "earlier values",
		"a=very,hidden":         "a comma ends the value",
		"a={hidden":             "not a valid list",
	} {
		err := new(Set).merge(layersOf(component.Content{Set: assignments("image=web", entry)}))
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "set[1]") || strings.Contains(err.Error(), "hidden") {
			t.Errorf("%s: got %v, want %q", entry, err, want)
		}
	}
}

func TestStrayKeys(t *testing.T) {
	t.Parallel()
	for entry, want := range map[string]string{
		"db.password=plain":          "",
		`db.password=one\,two=`:      "",
		"hosts={one,two}":            "",
		"db.password=one,two=":       "two",
		"db.password=one,db.two=3":   "two",
		"env[0].value=one,two.six=3": "six two",
		"env[0].value=a,env[1].b=3":  "b",
	} {
		if got := strings.Join(slices.Sorted(slices.Values(StrayKeys(assignments(entry)[0]))), " "); got != want {
			t.Errorf("%s: got %q, want %q", entry, got, want)
		}
	}
}
