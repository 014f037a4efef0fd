package ledger

import (
	"fmt"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsKeepTheirHashWithoutAComparison(t *testing.T) {
	for name, c := range map[string]struct {
		item   record.Item
		unseen bool
	}{
		"one that was neither written nor edited":  {item: record.Item{Planned: "{}", Live: "hash"}},
		"one that was never applied":               {item: record.Item{}},
		"one whose content the state has not seen": {item: record.Item{Planned: "{}"}, unseen: true},
	} {
		l := ledgerWith(c.item)
		l.live[settings] = testinput.Object(settingsKey)
		edits, err := l.TakeHashes(t.Context(), map[object.ID]bool{settings: c.unseen}, record.Private{})
		if got := l.item(settings).Live; got != c.item.Live || edits[settings] != nil || err != nil {
			t.Errorf("%s: got the hash %q, %v, %v", name, got, edits, err)
		}
	}
}

func TestWhenAnApplyReadsItsObjectsAgainAtTheEnd(t *testing.T) {
	for name, c := range map[string]struct {
		change       *decide.Change
		waited, want bool
	}{
		"not if all were ready at once": {change: testchange.Of(decide.Update, settingsKey)},
		"after a wait":                  {testchange.Of(decide.Update, settingsKey), true, true},
		"if it has not read one":        {change: testchange.Of(decide.Keep, settingsKey, testchange.Unreadable), want: true},
	} {
		l := ledgerWith(record.Item{})
		l.Applied(c.change, c.change.Live)
		if c.waited {
			l.Waited()
		}
		if got := l.needsFinalRead(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichUnlistedObjectsStillGetAHash(t *testing.T) {
	for name, c := range map[string]struct{ isPatch, wasRead, want bool }{
		"a patched one, which lacks our label": {true, true, true},
		"none that the apply could not read":   {isPatch: true},
		"none that somebody has deleted":       {wasRead: true},
	} {
		l := ledgerWith(record.Item{Traits: record.Traits{IsPatch: c.isPatch}})
		if c.wasRead {
			l.live[settings] = testinput.Object(settingsKey)
		}
		listed := observe.LiveObjects{}
		l.addPatched(listed)
		if got := len(listed) > 0; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichObjectsAreSearchedForEdits(t *testing.T) {
	const newer = "metadata: {resourceVersion: '2'}"
	for name, c := range map[string]struct {
		final        string
		isHook, want bool
	}{
		"one that has changed since its write": {final: newer, want: true},
		"none that has not":                    {},
		"no hook":                              {final: newer, isHook: true},
	} {
		item := &record.Item{Traits: record.Traits{Hook: c.isHook}}
		if got := mayBeEdited(item, testinput.Object(settingsKey), testinput.Object(settingsKey, c.final)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichObjectsCannotHaveDriftedSinceTheRefresh(t *testing.T) {
	for name, c := range map[string]struct {
		traits    record.Traits
		unwritten bool
	}{
		"one that this apply has written": {},
		"a hook":                          {record.Traits{Hook: true}, true},
		"a patched one":                   {record.Traits{IsPatch: true}, true},
	} {
		h := hasher{unwritten: map[object.ID]bool{settings: c.unwritten}}
		comparison := drift.Comparison{Item: &record.Item{ID: settings, Traits: c.traits}}
		if got, err := h.mayHaveDriftedSinceRefresh(t.Context(), comparison, testinput.Object(settingsKey)); got || err != nil {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}

func TestWhoseLargeValuesAFailedApplyHashes(t *testing.T) {
	planned := fmt.Sprintf(`{"script":%q}`, fields.Elide("large"))
	for name, c := range map[string]struct {
		item         record.Item
		unseen, want bool
	}{
		"those of a written object":            {want: true},
		"not of one that has its hash":         {item: record.Item{Live: "hash"}},
		"nor of one from a Helm release":       {item: record.Item{ElidedHashes: map[string]string{"/other": "hash"}}},
		"nor of one that has kept its content": {unseen: true},
	} {
		c.item.Planned = planned
		l := ledgerWith(c.item)
		l.live[settings] = testinput.Object(settingsKey, "script: large")
		l.live[testinput.ID("Secret/n/unlisted")] = testinput.Object("Secret/n/unlisted")

		l.RecordElidedHashes(map[object.ID]bool{settings: c.unseen})
		if _, got := l.item(settings).ElidedHashes["/script"]; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
