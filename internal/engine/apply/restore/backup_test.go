package restore

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// updateWithRollback returns the plan of an installed component with on_not_ready = "rollback".
func updateWithRollback(changes ...*decide.Change) *plan.Plan {
	p := &plan.Plan{}
	p.Preview.Component.OnNotReady = component.NotReadyRollsBack
	p.Preview.Baseline.Prior = &record.Prior{}
	p.Preview.Baseline.Record = &record.Record{Installed: true}
	p.Preview.Baseline.Store = record.NewStore(nil, "shop", "web")
	p.Checked.Changes = changes
	return p
}

func announcesBackup(p *plan.Plan) bool {
	r := offlineRollback()
	NewBackup(r.Access, p, r.Ledger, r.Budget)
	return r.Ledger.Record().HasBackup
}

func TestWhichUpdatesAreRolledBack(t *testing.T) {
	for name, c := range map[string]struct {
		vary func(*plan.Plan)
		want bool
	}{
		"that of an installed component": {func(*plan.Plan) {}, true},
		"the user has not asked for it":  {func(p *plan.Plan) { p.Preview.Component.OnNotReady = component.NotReadyIsError }, false},
		"it was never ready":             {func(p *plan.Plan) { p.Preview.Baseline.Record.Installed = false }, false},
		"a create takes over its record": {func(p *plan.Plan) { p.Preview.Baseline.Prior = nil }, false},
		"it moves to another cluster":    {func(p *plan.Plan) { p.Preview.Baseline.Prior.Status = record.StatusClusterChanged }, false},
		"it takes over a Helm release":   {func(p *plan.Plan) { p.Preview.Baseline.Record.Release = &record.Release{} }, false},
	} {
		p := updateWithRollback(testchange.Of(decide.Update, web))
		c.vary(p)
		if got := announcesBackup(p); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhatABackupCopies(t *testing.T) {
	const login = "Secret/shop/login"
	for name, c := range map[string]struct {
		change                *decide.Change
		unresolved, hasEntry  bool
		needsBackup, isCopied bool
	}{
		"a changed object": {change: testchange.Of(decide.Update, login), needsBackup: true, isCopied: true},
		"no unchanged one": {change: testchange.Of(decide.Keep, login)},
		"unless a hook writes it": {
			change: testchange.Of(decide.Keep, login, testchange.Rerun), needsBackup: true, isCopied: true,
		},
		"no Secret of others with if-absent": {change: testchange.Of(decide.Await, login, testchange.IfAbsent)},
		"of a patched one, only the patch":   {change: testchange.Of(decide.Patch, login, testchange.Patched), needsBackup: true},
		"an unreadable one only later":       {change: testchange.Of(decide.Update, database, testchange.Unreadable), needsBackup: true},
		"even if it seems unchanged":         {change: testchange.Of(decide.Keep, database, testchange.Unreadable), needsBackup: true},
		"one that awaits an export, too":     {change: testchange.Of(decide.Update, login), unresolved: true, needsBackup: true},
		"none that a killed run has copied":  {change: testchange.Of(decide.Update, login), hasEntry: true, needsBackup: true},
	} {
		p := updateWithRollback(c.change)
		p.Preview.Desired.UsesUnknown = map[string]bool{c.change.Key: c.unresolved}
		backup := &record.Backup{}
		if c.hasEntry {
			backup.Originals = []record.Original{{Key: c.change.Key}}
		}

		if got := announcesBackup(p); got != c.needsBackup {
			t.Errorf("%s: needs a backup is %t", name, got)
		}
		if got := lacksOriginal(backup, p, c.change); got != c.isCopied {
			t.Errorf("%s: is copied is %t", name, got)
		}
	}
}

func TestWhichStoredBackupAnApplyKeeps(t *testing.T) {
	for name, c := range map[string]struct {
		backup *record.Backup
		phase  record.Phase
		want   bool
	}{
		"that of a killed update":                {&record.Backup{}, record.Processing, true},
		"the run was killed before it had one":   {nil, record.Processing, false},
		"none that outlasts a finished rollback": {&record.Backup{}, record.Ready, false},
	} {
		if got := isOfUnfinishedUpdate(c.backup, &record.Record{Phase: c.phase}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheBackupOfAStatefulSetThatIsBeingRecreated(t *testing.T) {
	for name, c := range map[string]struct {
		live    testchange.Trait
		pending bool
		want    string
	}{
		"no recreation has begun":          {testchange.Live(testinput.Terminating), false, "live"},
		"its deletion was never sent":      {testchange.Live(), true, "live"},
		"it is terminating":                {testchange.Live(testinput.Terminating), true, "stored"},
		"it is gone":                       {testchange.Absent, true, "stored"},
		"its successor lacks its managers": {testchange.Live(testinput.Replaced), true, "stored"},
	} {
		r := offlineRollback()
		if c.pending {
			r.Ledger.SetSuccessor(testinput.ID(db), testinput.Object(db, "stored: true"))
		}

		original := (&Backup{access: r.Access, ledger: r.Ledger}).originalOf(testchange.Of(decide.Update, db, c.live))
		if _, isStored := original.Object.Object["stored"]; isStored != (c.want == "stored") {
			t.Errorf("%s: got %v, want the %s object", name, original.Object, c.want)
		}
	}
}

func TestWhoseFieldsAnUpdateTakesFromAController(t *testing.T) {
	replace := testchange.UpdatePolicy(component.UpdateReplace)
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"a server-side apply leaves them":   {testchange.Of(decide.Update, web), false},
		"a replacement overwrites them":     {testchange.Of(decide.Update, web, replace), true},
		"an adoption with once leaves them": {testchange.Of(decide.Adopt, web, replace, testchange.Once), false},
	} {
		r := offlineRollback()
		c.change.Live.SetManagedFields([]metav1.ManagedFieldsEntry{testinput.Applied("autoscaler", replicas)})
		original := (&Backup{access: r.Access, ledger: r.Ledger}).originalOf(c.change)
		if slices.Contains(original.Taken, "autoscaler") != c.want {
			t.Errorf("%s: got %v", name, original.Taken)
		}
	}
}
