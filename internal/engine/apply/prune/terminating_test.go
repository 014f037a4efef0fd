package prune

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhenAnErrorSaysThatTheWholeComponentIsDown(t *testing.T) {
	for name, c := range map[string]struct {
		occasion Occasion
		id       string
		want     bool
	}{
		"a replacement waits for pods":     {InReplacement, db, true},
		"it waits for a finalizer instead": {InReplacement, database, false},
		"a prune waits for pods":           {InUpdate, db, false},
	} {
		r := Remover{Occasion: c.occasion}
		if got := r.holdsUpReplacement(testinput.ID(c.id), testinput.Object(c.id)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
