package decide

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestChangesWithoutADecision(t *testing.T) {
	want, live := &component.Want{}, &unstructured.Unstructured{}
	original := Change{Want: want, Live: live}
	for name, c := range map[string]struct {
		change *Change
		action Action
		live   *unstructured.Unstructured
	}{
		"an awaited object":            {Awaiting(want), Await, nil},
		"a deleted object comes back":  {Restoring(want, nil), Create, nil},
		"a replaced object comes back": {Restoring(want, live), Recreate, live},
		"a pretended action":           {Assuming(Update, original), Update, live},
	} {
		if c.change.decision != (decision{action: c.action}) || c.change.Want != want || c.change.Live != c.live {
			t.Errorf("%s: got %+v", name, c.change)
		}
	}
}

func TestReasonsForAnAction(t *testing.T) {
	for name, c := range map[string]struct {
		reason        func(*Change)
		reconcile     component.ReconcilePolicy
		before, after decision
		forgetsLive   bool
	}{
		"an absent object": {
			reason: (*Change).CreateAbsent, before: decision{action: Keep}, after: decision{action: Create}, forgetsLive: true,
		},
		"a reason outlasts its action": {
			reason: (*Change).CreateAbsent, forgetsLive: true,
			before: decision{action: Recreate, immutable: true}, after: decision{action: Create, immutable: true},
		},
		"a kind that is not served": {reason: (*Change).CreateUnserved, after: decision{action: Create}},
		"a hook that does not run":  {reason: (*Change).KeepIdleHook, after: decision{action: Keep}},
		"a patch without a read":    {reason: (*Change).PatchUnseen, after: decision{action: Patch}},
		"a CRD of another owner": {
			reason: func(c *Change) { c.KeepShared("shop/db") },
			before: decision{action: Refuse}, after: decision{action: Keep, sharedWith: "shop/db"},
		},
		"a write that changes nothing": {
			reason: (*Change).KeepMatching, before: decision{action: Update}, after: decision{action: Keep, alreadyMatches: true},
		},
		"a write after a lost record that destroys data": {
			reason: (*Change).KeepToProtectData, before: decision{action: Update}, after: decision{action: Keep},
		},
		"an object that the apply has created": {
			reason: (*Change).KeepAlreadyCreated, before: decision{action: Create}, after: decision{action: Keep},
		},
		"unknown values may change an object": {
			reason: (*Change).UpdateForUnknownValues, before: decision{action: Keep}, after: decision{action: Update},
		},
		"unknown values change no object that is written once": {
			reason: (*Change).UpdateForUnknownValues, reconcile: component.ReconcileOnce,
			before: decision{action: Keep}, after: decision{action: Keep},
		},
		"unknown values do not hide an adoption": {
			reason: (*Change).UpdateForUnknownValues, before: decision{action: Adopt}, after: decision{action: Adopt},
		},
		"an immutable field": {
			reason: (*Change).RecreateImmutable, before: decision{action: Update}, after: decision{action: Recreate, immutable: true},
		},
		"a recreation whose pods stay": {
			reason: (*Change).UpdateKeepingPods, before: decision{action: Recreate}, after: decision{action: Update},
		},
		"a resumed recreation": {
			reason: (*Change).UpdateResumed, before: decision{action: Create}, after: decision{action: Update, immutable: true},
		},
		"a scaled workload": {reason: (*Change).UpdateReplicas, before: decision{action: Keep}, after: decision{action: Update}},
		"a partial write passes on only its action and its object": {
			reason: func(c *Change) { c.FollowPartialWrite(&Change{decision: decision{action: Create, immutable: true}}) },
			before: decision{action: Update}, after: decision{action: Create}, forgetsLive: true,
		},
		"an unreadable kind": {
			reason: (*Change).DecideFromRecord, after: decision{action: Create, unreadable: true}, forgetsLive: true,
		},
		"a kind that can be read again": {
			reason: (*Change).MarkReadable, before: decision{action: Keep, unreadable: true}, after: decision{action: Keep},
		},
		"a match that is out of date": {
			reason: (*Change).ForgetMatch, before: decision{action: Keep, alreadyMatches: true}, after: decision{action: Keep},
		},
	} {
		change := &Change{
			Want:     &component.Want{Policies: component.Policies{Reconcile: c.reconcile}},
			Live:     &unstructured.Unstructured{},
			decision: c.before,
		}
		c.reason(change)

		got := decision{
			action:           change.Action(),
			unreadable:       change.IsUnreadable(),
			alreadyMatches:   change.AlreadyMatches(),
			immutable:        change.IsImmutable(),
			replacesLeftover: change.ReplacesLeftover(),
			sharedWith:       change.SharedWith(),
		}
		if got != c.after || (change.Live == nil) != c.forgetsLive {
			t.Errorf("%s: got %+v with the live object %v, want %+v", name, got, change.Live, c.after)
		}
	}
}

// dueHook returns the situation of a hook that has to run, and that is recreated for each run.
func dueHook(ownership component.Ownership) Situation {
	return Situation{
		Ownership: ownership,
		Policies:  component.Policies{Update: component.UpdateRecreate, Adoption: component.AdoptIfUnowned},
		Digest:    "new",
		Rerun:     true,
	}
}

func TestFirstDecision(t *testing.T) {
	for name, c := range map[string]struct {
		ownership component.Ownership
		vary      func(*Situation)
		want      decision
	}{
		"a hook replaces its own object": {component.Ours, func(*Situation) {}, decision{action: Recreate}},
		"a hook replaces a leftover": {
			component.Unowned, func(s *Situation) { s.Leftover = true }, decision{action: Recreate, replacesLeftover: true},
		},
		"the policy protects a leftover": {
			component.Unowned, func(s *Situation) { s.Leftover, s.Policies.Adoption = true, component.AdoptNever },
			decision{action: Refuse},
		},
		"the object of another component": {component.Foreign, func(*Situation) {}, decision{action: Refuse}},
		"no adoption policy refuses the data of a renamed component": {
			component.Foreign, func(s *Situation) { s.Inherited, s.Policies.Adoption = true, component.AdoptNever },
			decision{action: Adopt},
		},
		"nor does if-absent leave it to that component": {
			component.Foreign, func(s *Situation) { s.Inherited, s.Policies.Reconcile = true, component.ReconcileIfAbsent },
			decision{action: Adopt},
		},
		"an inherited object that is ours": {component.Ours, func(s *Situation) { s.Inherited = true }, decision{action: Recreate}},
	} {
		s := dueHook(c.ownership)
		c.vary(&s)
		var change Change
		change.Decide(s)
		if change.decision != c.want {
			t.Errorf("%s: got %+v, want %+v", name, change.decision, c.want)
		}
	}
}

func TestDecideFromRecord(t *testing.T) {
	applied := &record.Item{Planned: "{}", Digest: "new"}
	for name, c := range map[string]struct {
		item           *record.Item
		update         component.UpdatePolicy
		drifted, rerun bool
		want           Action
	}{
		"a new object":             {want: Create},
		"one that was never sent":  {item: &record.Item{}, want: Create},
		"an unchanged one":         {item: applied, want: Keep},
		"one that is written once": {item: &record.Item{Planned: "{}", Digest: record.CreateOnceDigest}, want: Keep},
		"a changed one":            {item: &record.Item{Planned: "{}", Digest: "old"}, want: Update},
		"a drifted one":            {item: applied, drifted: true, want: Update},
		"one that a hook writes":   {item: applied, rerun: true, want: Update},
		"one of others":            {item: &record.Item{Planned: "{}", Traits: record.Traits{OwnedByOthers: true}}, want: Await},
		"a new patch":              {update: component.UpdatePatch, want: Patch},
		"an applied patch":         {item: applied, update: component.UpdatePatch, want: Keep},
	} {
		change := &Change{Want: &component.Want{Digest: "new"}, Recorded: c.item}
		change.Policies.Update = c.update
		change.AtPlan.Drifted = c.drifted
		change.HookStep.Rerun = c.rerun

		change.DecideFromRecord()
		if got := change.Action(); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestDecideAgain(t *testing.T) {
	create, adopt, recreate := decision{action: Create}, decision{action: Adopt}, decision{action: Recreate}
	leftover := decision{action: Recreate, replacesLeftover: true}
	for name, c := range map[string]struct {
		before, after           decision
		ownership               component.Ownership
		reconcile               component.ReconcilePolicy
		liveDigest              string
		otherObject, unapproved bool
	}{
		"the object is gone":              {before: recreate, ownership: component.Absent, after: create},
		"others have created it":          {before: create, ownership: component.Unowned, after: create, unapproved: true},
		"others have taken it":            {before: recreate, ownership: component.Foreign, after: recreate, unapproved: true},
		"a planned adoption":              {before: adopt, ownership: component.Unowned, after: adopt},
		"others were first to adopt it":   {before: adopt, ownership: component.Foreign, after: decision{action: Refuse}},
		"the answer to a create was lost": {before: create, ownership: component.Ours, liveDigest: "new", after: decision{action: Keep}},
		"a create finds an older object":  {before: create, ownership: component.Ours, liveDigest: "old", after: recreate},
		"the planned leftover":            {before: leftover, ownership: component.Unowned, after: leftover},
		"the leftover has got an owner":   {before: leftover, ownership: component.Foreign, after: recreate, unapproved: true},
		"another object has the leftover's name": {
			before: leftover, ownership: component.Unowned, otherObject: true, after: recreate, unapproved: true,
		},
		"Helm's finished Job appears after the plan": {before: recreate, ownership: component.Unowned, after: recreate, unapproved: true},
		"if-absent creates what has gone": {
			before: decision{action: Await}, ownership: component.Absent, reconcile: component.ReconcileIfAbsent, after: create,
		},
		"a failed hook of this upgrade runs again": {before: recreate, ownership: component.Ours, liveDigest: "new", after: recreate},
		"a create whose object is gone again":      {before: create, ownership: component.Absent, liveDigest: "new", after: create},
		"if-absent leaves it to whoever was first": {
			before: create, ownership: component.Unowned, reconcile: component.ReconcileIfAbsent, after: decision{action: Await},
		},
	} {
		s := dueHook(c.ownership)
		s.Policies.Reconcile = c.reconcile
		s.LiveDigest = c.liveDigest
		// Without the rule for a lost answer, the failed hook would run again.
		s.Failed = true
		change := &Change{Want: &component.Want{Policies: s.Policies}, decision: c.before}

		approved := change.DecideAgain(s, !c.otherObject)
		if change.decision != c.after || approved == c.unapproved {
			t.Errorf("%s: got %+v and approved %t, want %+v", name, change.decision, approved, c.after)
		}
	}
}

func TestSplitOffHookStep(t *testing.T) {
	for name, c := range map[string]struct {
		planned, rest Action
		isDue         bool
	}{
		"only one step adopts":           {planned: Adopt, isDue: true, rest: Update},
		"a finished step adopts nothing": {planned: Adopt, rest: Adopt},
		"each step recreates":            {planned: Recreate, isDue: true, rest: Recreate},
	} {
		want := &component.Want{}
		rest := Assuming(c.planned, Change{Want: &component.Want{}})
		rest.AtPlan.Drifted = true

		step := rest.SplitOffHookStep(want, "pre-install", c.isDue)
		if step.Action() != c.planned || step.Want != want || step.AtPlan.Drifted {
			t.Errorf("%s: the step is %+v", name, step)
		}
		if step.HookStep != (HookStep{Event: "pre-install", Rerun: c.isDue}) {
			t.Errorf("%s: got %+v", name, step.HookStep)
		}
		if rest.Action() != c.rest || rest.Want == want || !rest.AtPlan.Drifted {
			t.Errorf("%s: the rest is %+v", name, rest)
		}
	}
}

func TestWhichActionsSendNothing(t *testing.T) {
	for action, want := range map[Action]bool{Keep: true, Await: true, Adopt: false, Update: false} {
		if got := Assuming(action, Change{}).NeedsNoWrite(); got != want {
			t.Errorf("%s: got %t", action, got)
		}
	}
}
