package ledger

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

const settingsKey = "ConfigMap/n/settings"

// ledgerWith returns a ledger whose only entry is about the ConfigMap. It has no cluster, so a request panics.
func ledgerWith(item record.Item) *Ledger {
	item.Key = settingsKey
	item.ID = settings
	return New(session.New(session.Options{}), nil, &record.Record{Inventory: []record.Item{item}}, component.Owner{})
}

func TestAnEntryIsFoundAfterOthersArePruned(t *testing.T) {
	ids := []object.ID{{Name: "a"}, {Name: "b"}, {Name: "c"}}
	for _, id := range ids[1:] {
		l := New(nil, nil, &record.Record{Inventory: []record.Item{{ID: ids[0]}, {ID: ids[1]}, {ID: ids[2]}}}, component.Owner{})
		l.item(id)
		l.Pruned(&leave.Fate{Item: record.Item{ID: ids[0]}})
		if got := l.item(id); got == nil || got.ID != id {
			t.Errorf("for %s: got %+v", id.Name, got)
		}
	}
}

func TestWhatTheLedgerKeepsOfAnAppliedObject(t *testing.T) {
	type kept struct {
		// Compared means that the object is checked for drift, and Unwritten that no request has shown it to be as planned.
		Compared, Unwritten bool
		UID                 types.UID
		Phase               record.ItemPhase
	}
	for name, c := range map[string]struct {
		change *decide.Change
		want   kept
	}{
		"an updated one":   {testchange.Of(decide.Update, settingsKey), kept{true, false, "first", record.Updating}},
		"an unchanged one": {testchange.Of(decide.Keep, settingsKey), kept{true, true, "first", record.ItemReady}},
		"one that a dry run has found to match": {
			testchange.Of(decide.Keep, settingsKey, (*decide.Change).KeepMatching), kept{true, false, "first", record.ItemReady},
		},
		"one that others provide":   {testchange.Of(decide.Await, settingsKey), kept{Phase: record.ItemReady}},
		"one that they have yet to": {testchange.Of(decide.Await, settingsKey, testchange.Absent), kept{Phase: record.ItemReady}},
		"a patched one": {
			testchange.Of(decide.Patch, settingsKey, testchange.Patched), kept{Compared: true, Phase: record.Updating},
		},
		"a purged one": {
			testchange.Of(decide.Keep, settingsKey, testchange.Absent), kept{Unwritten: true, Phase: record.Completed},
		},
		"one that a stopped component cannot read": {
			testchange.Of(decide.Keep, settingsKey, testchange.Unreadable), kept{Unwritten: true, Phase: record.ItemReady},
		},
	} {
		l := ledgerWith(record.Item{Digest: "new", Phase: record.ItemReady})
		l.item(settings).IsPatch = c.change.IsPatch()
		l.Applied(c.change, c.change.Live)

		_, isCompared := l.Live()[settings]
		got := kept{isCompared, l.unwritten[settings], l.item(settings).UID, l.item(settings).Phase}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhenTheRecordAlreadyHasTheLastWrite(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		digest string
		want   bool
	}{
		"the object is unchanged":               {testchange.Of(decide.Keep, settingsKey), "new", true},
		"the apply repairs its drift":           {testchange.Of(decide.Update, settingsKey), "new", false},
		"a dry run has shown that it matches":   {testchange.Of(decide.Keep, settingsKey, (*decide.Change).KeepMatching), "new", false},
		"a killed apply has written it":         {testchange.Of(decide.Keep, settingsKey), "old", false},
		"it is never written again":             {testchange.Of(decide.Keep, settingsKey), record.CreateOnceDigest, true},
		"it is gone, so nothing has written it": {testchange.Of(decide.Keep, settingsKey, testchange.Absent), "old", true},
	} {
		if got := isAsRecorded(c.change, &record.Item{Digest: c.digest}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichWritesRenewTheRepeatedItems(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"an update":                      {testchange.Of(decide.Update, settingsKey), true},
		"none for an unchanged object":   {testchange.Of(decide.Keep, settingsKey), false},
		"no adoption that keeps content": {testchange.Of(decide.Adopt, settingsKey, testchange.Once), false},
	} {
		item := &record.Item{Digest: "new", Traits: record.Traits{Repeated: []string{"/env/1"}}}
		noteUnsent(c.change, item, c.change.Object)
		if got := len(item.Repeated) == 0; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestHowLongACRDCountsAsNewerThanItsManifest(t *testing.T) {
	for name, c := range map[string]struct {
		heldBack       decide.HoldBack
		wasNewer, want bool
	}{
		"while it is held back":               {decide.LiveIsNewer, true, true},
		"until our version is written":        {decide.NotHeldBack, true, false},
		"not if it is held back for its data": {decide.TakesAway, false, false},
	} {
		l := ledgerWith(record.Item{Traits: record.Traits{LiveIsNewer: c.wasNewer}})
		change := testchange.Of(decide.Update, settingsKey)
		change.AtPlan.HeldBack = c.heldBack
		l.Applied(change, change.Live)
		if got := l.item(settings).LiveIsNewer; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheEntryOfAReadyObject(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   string
	}{
		"an ordinary one": {testchange.Of(decide.Create, settingsKey), "Ready new"},
		"one that is written once": {
			testchange.Of(decide.Create, settingsKey, testchange.Once), "Ready " + record.CreateOnceDigest,
		},
		"an install hook, which may have to repeat": {
			testchange.Of(decide.Create, settingsKey, testchange.Once, testchange.Hook), "Ready new",
		},
		"a hook with its name says nothing": {testchange.Of(decide.Create, settingsKey, testchange.SharesID), "Creating new"},
		"nor does an awaited object":        {testchange.Of(decide.Await, "Secret/n/theirs"), "Creating new"},
	} {
		l := ledgerWith(record.Item{Digest: "new", Phase: record.Creating})
		l.Ready(c.change)
		if got := fmt.Sprintf("%s %s", l.item(settings).Phase, l.item(settings).Digest); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAnAwaitedObjectIsNeverPurged(t *testing.T) {
	theirs := testchange.Of(decide.Await, "Secret/n/theirs", testchange.Purged)
	if got := ledgerWith(record.Item{Phase: record.ItemReady}).BeginPurge([]*decide.Change{theirs}); len(got) > 0 {
		t.Errorf("got %+v", got[0])
	}
}
