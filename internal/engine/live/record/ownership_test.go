package record

import (
	"testing"
	"time"
)

func TestWasApplied(t *testing.T) {
	shared := Item{UID: "1"}
	shared.OwnedByOthers = true
	for name, c := range map[string]struct {
		item *Item
		want bool
	}{
		"the inventory lacks the object":           {nil, false},
		"nothing is known of it":                   {&Item{}, false},
		"a UID shows the write":                    {&Item{UID: "1", Phase: "Creating"}, true},
		"a shared CRD belongs to somebody else":    {&shared, false},
		"an item from the state has only its text": {&Item{Planned: "{}"}, true},
		"a hook has a text, but has never run":     {&Item{Planned: "{}", Phase: "Completed"}, false},
		"a purged object was written":              {&Item{Planned: "{}", Phase: "Completed", LastApplied: time.Unix(1, 0)}, true},
	} {
		if got := c.item.WasApplied(); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
