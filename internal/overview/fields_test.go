package overview

import (
	"slices"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestListsAreComparedByItem(t *testing.T) {
	for name, c := range map[string]struct {
		before, after any
		want          []string
	}{
		"an item is added": {[]any{"a", "b", "c", "d"}, []any{"a", "b", "c", "d", "e"}, []string{` "c"`, ` "d"`, `+"e"`}},
		"an item changes":  {[]any{"a", 1}, []any{"a", "1"}, []string{` "a"`, `-1`, `+"1"`}},
		"a new list":       {nil, []any{"a", "b"}, []string{`+["a","b"]`}},
		"an emptied list":  {[]any{"a"}, []any{}, []string{`-["a"]`, `+[]`}},
	} {
		var got []string
		for _, line := range LinesOf(diff.Change{Before: c.before, After: c.after}) {
			got = append(got, line.Sign+line.Text)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPasswordsInTextsAreHidden(t *testing.T) {
	changes := compareObjects(`{"file": "a = 1\npassword = hunter2"}`, `{"file": "a = 1\npassword = hunter3"}`, diff.Privacy{})
	want := []diff.Line{{Sign: "-", Text: "password = (sensitive #1)"}, {Sign: "+", Text: "password = (sensitive #2)"}}
	if got := LinesOf(changes[0]); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}
