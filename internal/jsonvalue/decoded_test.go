package jsonvalue

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDecodedValues(t *testing.T) {
	content := Object(`{"a": {"big": 9007199254740993, "list": [1]}}`)
	for name, c := range map[string]struct{ got, want any }{
		"a number keeps its digits":  {At(content, "a", "big"), json.Number("9007199254740993")},
		"a number has no fields":     {At(content, "a", "big", "b"), nil},
		"a list has items":           {len(Items(At(content, "a", "list"))), 1},
		"a map has no items":         {len(Items(content)), 0},
		"a list is not an object":    {Object("[]"), nil},
		"an empty text is no object": {Object(""), nil},
	} {
		if diff := cmp.Diff(c.want, c.got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
