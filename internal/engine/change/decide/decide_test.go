package decide

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// grid prints a decision table.
func grid(corner string, rows, columns []string, cell func(row, column int) string) string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s | %s\n", corner, strings.Join(columns, " | "))
	for i, row := range rows {
		cells := make([]string, len(columns))
		for j := range columns {
			cells[j] = cell(i, j)
		}
		fmt.Fprintf(&out, "%s | %s\n", row, strings.Join(cells, " | "))
	}
	return out.String()
}

// lines drops the indentation of a text written between backquotes.
func lines(text string) string {
	var out strings.Builder
	for line := range strings.Lines(strings.TrimPrefix(text, "\n")) {
		line = strings.TrimSpace(line)
		if line != "" {
			out.WriteString(line + "\n")
		}
	}
	return out.String()
}

// unchanged is an object of ours that is as it was applied.
func unchanged() Situation {
	return Situation{
		Ownership: component.Ours,
		Policies: component.Policies{
			Adoption: component.AdoptIfUnowned, Reconcile: component.ReconcileOnObjectChange, Update: component.UpdateSSAOverride,
			Delete: component.DeleteDelete, ReapplyInterval: 2 * time.Hour,
		},
		Digest: "d1", LiveDigest: "d1",
		Recorded: &record.Item{Digest: "d1", Phase: record.ItemReady, LastApplied: time.Now()},
	}
}

func TestOwnershipMeetsAdoptionPolicy(t *testing.T) {
	owners := []component.Ownership{component.Absent, component.Ours, component.Unowned, component.Foreign}
	policies := []component.AdoptionPolicy{component.AdoptNever, component.AdoptIfUnowned, component.AdoptAlways}
	got := grid("live object", []string{"absent", "ours", "no owner", "another owner"}, []string{"never", "if-unowned", "always"},
		func(row, column int) string {
			s := unchanged()
			s.Ownership, s.Policies.Adoption = owners[row], policies[column]
			return string(On(s))
		})
	want := lines(`
		live object | never | if-unowned | always
		absent | create | create | create
		ours | keep | keep | keep
		no owner | refuse | adopt | adopt
		another owner | refuse | refuse | adopt
	`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// occasions are the reasons for which an object of ours may be written.
var occasions = []struct {
	name   string
	happen func(*Situation)
}{
	{"nothing", func(*Situation) {}},
	{"manifest changed", func(s *Situation) { s.Digest = "d2" }},
	{"digest on the object is another", func(s *Situation) { s.LiveDigest = "somebody's" }},
	{"drifted", func(s *Situation) { s.Drifted = true }},
	{componentChanged, func(*Situation) {}},
	{"older than its reapply interval", outlastInterval},
	{"not in the record", func(s *Situation) { s.Recorded = nil }},
}

const componentChanged = "component changed"

func outlastInterval(s *Situation) {
	s.Recorded.LastApplied = s.Recorded.LastApplied.Add(-2 * s.Policies.ReapplyInterval)
}

// withComponent makes digests of manifests into those that the reconcile policy asks for: with
// on-object-or-component-change they stand for the component, too.
func withComponent(s *Situation, changed bool) {
	if s.Policies.Reconcile != component.ReconcileOnObjectOrComponentChange {
		return
	}
	extend := func(digest *string, generation string) {
		if strings.HasPrefix(*digest, "d") {
			*digest += generation
		}
	}
	extend(&s.LiveDigest, "/1")
	if s.Recorded != nil {
		extend(&s.Recorded.Digest, "/1")
	}
	if changed {
		extend(&s.Digest, "/2")
	} else {
		extend(&s.Digest, "/1")
	}
}

func TestReconcilePolicyMeetsOccasion(t *testing.T) {
	policies := []struct {
		name string
		set  func(*Situation)
	}{
		{"on-object-change", func(s *Situation) { s.Policies.Reconcile = component.ReconcileOnObjectChange }},
		{"on-object-or-component-change", func(s *Situation) { s.Policies.Reconcile = component.ReconcileOnObjectOrComponentChange }},
		{"once, and it was ready", func(s *Situation) {
			s.Policies.Reconcile = component.ReconcileOnce
			if s.Recorded != nil {
				s.Recorded.Digest = record.CreateOnceDigest
			}
		}},
		{"once, and it was never ready", func(s *Situation) { s.Policies.Reconcile = component.ReconcileOnce }},
		{"was once, and is no longer", func(s *Situation) {
			if s.Recorded != nil {
				s.Recorded.Digest = record.CreateOnceDigest
			}
		}},
	}
	var rows, columns []string
	for _, policy := range policies {
		rows = append(rows, policy.name)
	}
	for _, occasion := range occasions {
		columns = append(columns, occasion.name)
	}
	got := grid("reconcile policy", rows, columns, func(row, column int) string {
		s := unchanged()
		occasions[column].happen(&s)
		policies[row].set(&s)
		withComponent(&s, columns[column] == componentChanged)
		return string(On(s))
	})
	want := lines(`
		reconcile policy | nothing | manifest changed | digest on the object is another | drifted | component changed | older than its reapply interval | not in the record
		on-object-change | keep | update | update | update | keep | keep | update
		on-object-or-component-change | keep | update | update | update | update | keep | update
		once, and it was ready | keep | keep | keep | keep | keep | keep | keep
		once, and it was never ready | update | update | update | update | update | update | keep
		was once, and is no longer | update | update | update | update | update | update | update
	`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// A run that was killed has not recorded what it applied. The digest on the object
// says it: what an update would run again does not run again.
func TestWhatWasNotRecordedDoesNotRunAgain(t *testing.T) {
	situations := []struct {
		name string
		make func(*Situation)
	}{
		{"not recorded", func(s *Situation) { s.Recorded.Digest = "" }},
		{"recorded as it was before", func(s *Situation) { s.Recorded.Digest, s.Drifted = "d0", true }},
		{"the record is lost", func(s *Situation) { s.Recorded = nil }},
		{"not recorded, and it failed", func(s *Situation) { s.Recorded.Digest, s.Failed, s.FailedJob = "", true, true }},
		{"not recorded, and the manifest changed", func(s *Situation) { s.Recorded.Digest, s.Digest = "", "d2" }},
	}
	var rows []string
	for _, situation := range situations {
		rows = append(rows, situation.name)
	}
	got := grid("situation", rows, []string{"update", "recreate", "recreate, once"}, func(row, column int) string {
		s := unchanged()
		situations[row].make(&s)
		if column > 0 {
			s.Policies.Update = component.UpdateRecreate
		}
		if column > 1 {
			s.Policies.Reconcile = component.ReconcileOnce
		}
		return string(On(s))
	})
	want := lines(`
		situation | update | recreate | recreate, once
		not recorded | update | keep | keep
		recorded as it was before | update | keep | keep
		the record is lost | update | keep | keep
		not recorded, and it failed | update | recreate | recreate
		not recorded, and the manifest changed | update | recreate | recreate
	`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestUpdatePolicyMeetsOccasion(t *testing.T) {
	policies := []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateSSAMerge, component.UpdateReplace, component.UpdateRecreate}
	cases := []struct {
		name   string
		happen func(*Situation)
	}{
		{"nothing", func(*Situation) {}},
		{"manifest changed", func(s *Situation) { s.Digest = "d2" }},
		{"failed Job, unchanged", func(s *Situation) { s.FailedJob = true }},
		{"no owner", func(s *Situation) { s.Ownership = component.Unowned }},
		{"absent", func(s *Situation) { s.Ownership = component.Absent }},
	}
	var columns []string
	for _, c := range cases {
		columns = append(columns, c.name)
	}
	got := grid("update policy", []string{"ssa-override", "ssa-merge", "replace", "recreate"}, columns, func(row, column int) string {
		s := unchanged()
		s.Policies.Update = policies[row]
		cases[column].happen(&s)
		return string(On(s))
	})
	want := lines(`
		update policy | nothing | manifest changed | failed Job, unchanged | no owner | absent
		ssa-override | keep | update | keep | adopt | create
		ssa-merge | keep | update | keep | adopt | create
		replace | keep | update | keep | adopt | create
		recreate | keep | recreate | recreate | adopt | create
	`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestDecideAboutSpecialObjects(t *testing.T) {
	completedItem := &record.Item{Digest: "d1", Phase: record.Completed}
	for name, c := range map[string]struct {
		change func(*Situation)
		want   Action
	}{
		"a completed object that is gone is not applied again": {
			func(s *Situation) { s.Ownership, s.Recorded = component.Absent, completedItem }, Keep,
		},
		"a completed once object is not applied again when its manifest changes": {
			func(s *Situation) {
				s.Ownership, s.Policies.Reconcile, s.Digest = component.Absent, component.ReconcileOnce, "d2"
				s.Recorded = &record.Item{Digest: record.CreateOnceDigest, Phase: record.Completed}
			}, Keep,
		},
		"an object that went while it was purged is not applied again": {
			func(s *Situation) { s.Ownership, s.Recorded.Phase = component.Absent, record.Completing }, Keep,
		},
		"an object that is still there after its purge began is kept, and purged then": {
			func(s *Situation) { s.Recorded.Phase = record.Completing }, Keep,
		},
		"a completed object is applied again when its digest changes": {
			func(s *Situation) { s.Ownership, s.Recorded, s.Digest = component.Absent, completedItem, "d2" }, Create,
		},
		"a completed object that somebody recreated is not silently taken over": {
			func(s *Situation) {
				s.Ownership, s.Recorded, s.Policies.Adoption = component.Unowned, completedItem, component.AdoptNever
			}, Refuse,
		},
		"an object that was ready and is gone is created": {
			func(s *Situation) { s.Ownership = component.Absent }, Create,
		},
		"a once object that is gone is created": {
			func(s *Situation) {
				s.Ownership, s.Policies.Reconcile, s.Recorded.Digest = component.Absent, component.ReconcileOnce, record.CreateOnceDigest
			}, Create,
		},
		"an object of ours that is being deleted is applied again though unchanged": {
			func(s *Situation) { s.Terminating = true }, Update,
		},
		"a finished Job that expires is done while it is being deleted": {
			func(s *Situation) { s.Terminating, s.Recorded.Expires, s.Recorded.Phase = true, true, record.ItemReady }, Keep,
		},
		"a once object that is being deleted is applied again": {
			func(s *Situation) {
				s.Terminating, s.Policies.Reconcile, s.Recorded.Digest = true, component.ReconcileOnce, record.CreateOnceDigest
			}, Update,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := unchanged()
			c.change(&s)
			if diff := cmp.Diff(c.want, On(s)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhenAnObjectIsDueForAReapply(t *testing.T) {
	for name, c := range map[string]struct {
		interval, sinceApply time.Duration
		update               component.UpdatePolicy
		want                 bool
	}{
		"it is older than its interval":        {interval: time.Hour, sinceApply: 2 * time.Hour, want: true},
		"it is exactly as old as its interval": {interval: time.Hour, sinceApply: time.Hour},
		"it has no interval":                   {sinceApply: 2 * time.Hour},
		"it was never applied, and has no age": {interval: time.Nanosecond},
		"it would have to be deleted":          {interval: time.Hour, sinceApply: 2 * time.Hour, update: component.UpdateRecreate},
	} {
		policies := component.Policies{ReapplyInterval: c.interval, Update: c.update}
		if got := IsDueForReapply(policies, c.sinceApply); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

// occasion is a row that varies a situation, with the action that it calls for.
type occasion struct {
	vary func(*Situation)
	want Action
}

func expectActions(t *testing.T, base func() Situation, rows map[string]occasion) {
	t.Helper()
	for name, row := range rows {
		s := base()
		row.vary(&s)
		if got := On(s); got != row.want {
			t.Errorf("%s: got %s, want %s", name, got, row.want)
		}
	}
}

func TestAnObjectThatTemplatesOmitOnceItExists(t *testing.T) {
	password := func() Situation {
		s := unchanged()
		s.UnlessExists = true
		return s
	}
	expectActions(t, password, map[string]occasion{
		"a newly generated password does not overwrite it": {func(s *Situation) { s.Digest = "d2" }, Keep},
		"a password that the user has rotated stays":       {func(s *Situation) { s.Drifted = true }, Keep},
		"it is written again if it is being deleted":       {func(s *Situation) { s.Terminating = true }, Update},
		"it is created if it is missing":                   {func(s *Situation) { s.Ownership = component.Absent }, Create},
	})
}

func TestAJobThatHasDoneItsWork(t *testing.T) {
	purged := func() Situation {
		s := unchanged()
		s.Ownership = component.Absent
		s.Recorded.Phase = record.Completed
		return s
	}
	terminating := func(ownership component.Ownership) func(*Situation) {
		return func(s *Situation) {
			s.Ownership = ownership
			s.Terminating = true
		}
	}
	expectActions(t, purged, map[string]occasion{
		"it does not run again":                        {func(*Situation) {}, Keep},
		"it runs again as a hook that is due":          {func(s *Situation) { s.Rerun = true }, Create},
		"it runs again with a respelled variable":      {func(s *Situation) { s.Respelled = true }, Create},
		"it runs again with another manifest":          {func(s *Situation) { s.Digest = "d2" }, Create},
		"it runs again if the record is lost":          {func(s *Situation) { s.Recorded = nil }, Create},
		"its purge is still under way":                 {terminating(component.Ours), Keep},
		"another component is deleting its namesake":   {terminating(component.Foreign), Refuse},
		"the user has given up the policy once":        {func(s *Situation) { s.Recorded.Digest = record.CreateOnceDigest }, Create},
		"a killed purge has left it, and it is edited": {func(s *Situation) { s.Ownership, s.Drifted = component.Ours, true }, Update},
		"the policy once comes with another manifest": {
			func(s *Situation) { s.Policies.Reconcile, s.Digest = component.ReconcileOnce, "d2" }, Create,
		},
	})
}

func TestWhenAPatchIsSent(t *testing.T) {
	patched := func() Situation {
		s := unchanged()
		s.Ownership = component.Foreign
		s.Policies.Update = component.UpdatePatch
		return s
	}
	expectActions(t, patched, map[string]occasion{
		"it is in place":                  {func(*Situation) {}, Keep},
		"it is new":                       {func(s *Situation) { s.Recorded = nil }, Patch},
		"it has changed":                  {func(s *Situation) { s.Digest = "d2" }, Patch},
		"its object does not exist":       {func(s *Situation) { s.Ownership = component.Absent }, Patch},
		"another tool has reset it":       {func(s *Situation) { s.Drifted = true }, Patch},
		"its reapply interval has passed": {outlastInterval, Keep},
	})
}

func TestAHookThatAnEarlierAttemptHasStarted(t *testing.T) {
	started := func() Situation {
		s := dueHook(component.Ours)
		s.LiveDigest = s.Digest
		return s
	}
	expectActions(t, started, map[string]occasion{
		"it goes on running":               {func(*Situation) {}, Keep},
		"it runs again if it has failed":   {func(s *Situation) { s.Failed = true }, Recreate},
		"it runs again if it was edited":   {func(s *Situation) { s.Drifted = true }, Recreate},
		"that of a former upgrade is over": {func(s *Situation) { s.LiveDigest = "old" }, Recreate},
	})
}

func TestOnlyADueHookReplacesWhatHelmHasLeft(t *testing.T) {
	leftover := func() Situation {
		s := dueHook(component.Unowned)
		s.Leftover = true
		return s
	}
	expectActions(t, leftover, map[string]occasion{
		"a finished Job makes way for the hook": {func(*Situation) {}, Recreate},
		"any other object is adopted":           {func(s *Situation) { s.Leftover = false }, Adopt},
		"the hook does not run in this apply":   {func(s *Situation) { s.Rerun = false }, Adopt},
		"the hook is updated in place":          {func(s *Situation) { s.Policies.Update = component.UpdateSSAOverride }, Adopt},
		"the user forbids adoptions":            {func(s *Situation) { s.Policies.Adoption = component.AdoptNever }, Refuse},
		"but a replaced component has left it": {
			func(s *Situation) { s.Policies.Adoption, s.DisownedForSuccessor = component.AdoptNever, true }, Recreate,
		},
	})
}

func TestDataThatWasKeptForTheNextComponent(t *testing.T) {
	kept := func() Situation {
		s := unchanged()
		s.Ownership = component.Unowned
		s.DisownedForSuccessor = true
		s.Policies.Adoption = component.AdoptNever
		return s
	}
	expectActions(t, kept, map[string]occasion{
		"no adoption policy refuses it":  {func(*Situation) {}, Adopt},
		"nobody has kept this PVC":       {func(s *Situation) { s.DisownedForSuccessor = false }, Refuse},
		"a controller owns it by now":    {func(s *Situation) { s.Ownership = component.Foreign }, Refuse},
		"the manifest only waits for it": {func(s *Situation) { s.Policies.Reconcile = component.ReconcileNever }, Await},
	})
}

func TestIfAbsentLeavesAnObjectToWhoeverWasFirst(t *testing.T) {
	ifAbsent := func() Situation {
		s := unchanged()
		s.Policies.Reconcile = component.ReconcileIfAbsent
		s.Recorded.Digest = record.CreateOnceDigest
		return s
	}
	expectActions(t, ifAbsent, map[string]occasion{
		"nobody has created it":            {func(s *Situation) { s.Ownership = component.Absent }, Create},
		"a person has created it":          {func(s *Situation) { s.Ownership = component.Unowned }, Await},
		"another component has created it": {func(s *Situation) { s.Ownership = component.Foreign }, Await},
		"this component has created it":    {func(s *Situation) { s.Digest = "d2" }, Keep},
	})
}

func TestAJobCatchesUpWhenItLosesThePolicyOnce(t *testing.T) {
	s := unchanged()
	s.Policies.Update = component.UpdateRecreate
	s.Recorded.Digest = record.CreateOnceDigest
	if got := On(s); got != Recreate {
		t.Errorf("got %s", got)
	}
}
