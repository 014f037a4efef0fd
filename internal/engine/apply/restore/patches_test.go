package restore

import (
	"encoding/json"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/patch"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// backupWith returns the backup of a record that has one entry, or none.
func backupWith(item *record.Item) *record.Backup {
	backup := &record.Backup{Record: &record.Record{}}
	if item != nil {
		backup.Record.Inventory = []record.Item{*item}
	}
	return backup
}

func patchItem(undo *patch.Undo) *record.Item {
	return &record.Item{Key: web, ID: testinput.ID(web), Undo: undo}
}

func TestWhichPatchesABackupCopies(t *testing.T) {
	patching, applied := testchange.Of(decide.Patch, web, testchange.Patched), patchItem(&patch.Undo{})
	for name, c := range map[string]struct {
		change      *decide.Change
		before      *record.Item
		saved, want bool
	}{
		"one that the update replaces":      {change: patching, before: applied, want: true},
		"no unchanged one":                  {change: testchange.Of(decide.Keep, web, testchange.Patched), before: applied},
		"an unreadable one only later":      {change: testchange.Of(decide.Patch, web, testchange.Unreadable), before: applied},
		"no new one":                        {change: patching},
		"none that was never sent":          {change: patching, before: patchItem(nil)},
		"none that a killed run has copied": {change: patching, before: applied, saved: true},
	} {
		backup := backupWith(c.before)
		if c.saved {
			backup.Patches = map[string]json.RawMessage{web: []byte("{}")}
		}
		if got := lacksPatch(backup, c.change); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichPatchesARollbackTakesBackUnread(t *testing.T) {
	applied, unsent := patchItem(&patch.Undo{}), patchItem(nil)
	for name, c := range map[string]struct {
		before, now *record.Item
		saved, want bool
	}{
		"one that the update has added":       {now: applied, want: true},
		"one that it has sent the first time": {before: unsent, now: applied, want: true},
		"none that it has not reached":        {now: unsent},
		"none that it has left unchanged":     {before: applied, now: applied},
		"none that is taken back already":     {before: applied, now: unsent, saved: true},
	} {
		r := offlineRollback()
		r.Backup = backupWith(c.before)
		if c.saved {
			r.Backup.Patches = map[string]json.RawMessage{web: []byte("{}")}
		}
		if content, differs, err := r.formerPatch(t.Context(), c.now); differs != c.want || content != nil || err != nil {
			t.Errorf("%s: got %v, %t, %v", name, content, differs, err)
		}
	}
}
