package storednames

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

type embedded struct {
	Time time.Time `json:"time,omitzero"`
}

type node struct {
	Untagged []byte
	Children []*node `json:"children"`
}

type document struct {
	embedded
	Skipped string          `json:"-"`
	Nodes   map[string]node `json:"nodes,omitempty"`
}

func TestNestedTypesAreListed(t *testing.T) {
	w := &walker{roots: Roots{"doc": document{}}}
	w.walkRoots()

	want := []string{
		"doc.time custom omitzero",
		"doc.nodes{} object omitempty",
		"doc.nodes{}.Untagged bytes",
		"doc.nodes{}.children[] like doc.nodes{}",
	}
	if diff := cmp.Diff(want, w.lines); diff != "" {
		t.Errorf("lines (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"doc.nodes{}.Untagged"}, w.untagged); diff != "" {
		t.Errorf("fields without a tag (-want +got):\n%s", diff)
	}
}
