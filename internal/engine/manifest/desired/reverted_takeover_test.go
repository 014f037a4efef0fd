package desired

import (
	"slices"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichPasswordsOfAFailedTakeoverAreDropped(t *testing.T) {
	// The Secret still has Helm's content, and was going to be pruned. Both objects are rendered with the password.
	written := record.Item{Key: aConfigMap, LastApplied: time.Unix(1, 0)}
	for name, c := range map[string]struct {
		change func(req *Request, secret *record.Item)
		want   bool
	}{
		"the user goes back to the Secret":  {func(*Request, *record.Item) {}, true},
		"its deletion was postponed":        {func(_ *Request, i *record.Item) { i.Phase, i.Postponed = record.ItemReady, true }, true},
		"it has never left the manifests":   {func(_ *Request, i *record.Item) { i.Phase = record.Scheduled }, false},
		"the component has written it":      {func(_ *Request, i *record.Item) { i.LastApplied = written.LastApplied }, false},
		"it has never existed":              {func(_ *Request, i *record.Item) { i.Planned = "" }, false},
		"it is a hook":                      {func(_ *Request, i *record.Item) { i.Hook = true }, false},
		"a written object has the password": {func(r *Request, _ *record.Item) { r.Record.Inventory = append(r.Record.Inventory, written) }, false},
		"the apply has sorted them out":     {func(r *Request, _ *record.Item) { r.Continued = true }, false},
		"the component is new":              {func(r *Request, _ *record.Item) { r.Prior = nil }, false},
	} {
		req := updateOf(&record.Record{Inventory: []record.Item{{Key: aSecret, Planned: "{}", Phase: record.DeletionScheduled}}})
		c.change(&req, &req.Record.Inventory[0])
		rendered := renderedWith(wantWith(aSecret, "data: {a: cGFzc3dvcmQtMQ==}"), wantWith(aConfigMap, "data: {a: password-1}"))
		if got := req.generatedByFailedTakeover(rendered, storedTexts("password-1", "token-2")); slices.Equal(got, []string{"password-1"}) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhichObjectsATakeoverHasOnlyLabelled(t *testing.T) {
	for name, c := range map[string]struct {
		item record.Item
		want bool
	}{
		"it is unwritten": {record.Item{Key: aSecret, Planned: "{}", Phase: record.Scheduled}, true},
		"it is written":   {record.Item{Key: aSecret, Planned: "{}", Phase: record.ItemReady, LastApplied: time.Unix(1, 0)}, false},
		"another one is":  {record.Item{Key: aPVC, Planned: "{}", Phase: record.Scheduled}, false},
	} {
		if got := isOnlyLabelled(&record.Record{Inventory: []record.Item{c.item}}, wantWith(aSecret)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
