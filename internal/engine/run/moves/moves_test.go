package moves

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
)

var (
	settings = object.ID{Kind: "ConfigMap", Namespace: "shop", Name: "settings"}
	web, api = component.NewOwner("here", "shop", "web"), component.NewOwner("here", "shop", "api")
	distant  = component.NewOwner("there", "shop", "api")
)

func TestWhoGetsALostObject(t *testing.T) {
	for name, c := range map[string]struct {
		gainer    component.Owner
		destroyed bool
		getter    string
		lost      bool
	}{
		"the component itself does not count":          {gainer: web, lost: true},
		"an object of another cluster is another one":  {gainer: distant, destroyed: true, lost: true},
		"an update tells the other plan of its loss":   {gainer: api, getter: api.ID, lost: true},
		"a destroyed component leaves it to the other": {gainer: api, destroyed: true, getter: api.ID},
	} {
		tracker, at := New(), ObjectOf(web, settings)
		tracker.Gain(ObjectOf(c.gainer, settings), c.gainer.ID)
		getter := tracker.Lose(at, Loss{Owner: web.ID, Destroyed: c.destroyed})
		if _, lost := tracker.Loser(at); getter != c.getter || lost != c.lost {
			t.Errorf("%s: the getter is %q, and lost is %v", name, getter, lost)
		}
	}
}

func TestTheFirstCreatorIsRemembered(t *testing.T) {
	tracker, at := New(), ObjectOf(web, settings)
	if first, second := tracker.Create(at, web.ID), tracker.Create(at, api.ID); first != web.ID || second != web.ID {
		t.Errorf("the first creator is %q, and then %q", first, second)
	}
}

func TestPlansOfSeveralRunsMayCreateTheSameObject(t *testing.T) {
	tracker, at := New(), ObjectOf(web, settings)
	tracker.LeaveCreatesToApply()
	if first, second := tracker.Create(at, web.ID), tracker.Create(at, api.ID); first != web.ID || second != api.ID {
		t.Errorf("the first creator is %q, and then %q", first, second)
	}
}

func TestAnOutdatedGainStillMovesButCreatesNothing(t *testing.T) {
	for name, gain := range map[string]func(*Tracker, Object, string){"gain": (*Tracker).Gain, "share": (*Tracker).Share} {
		tracker, at := New(), ObjectOf(web, settings)
		gain(tracker, at, api.ID)
		if !tracker.OtherMayCreate(at, web.ID) || tracker.OtherMayCreate(at, api.ID) {
			t.Errorf("a %s does not count just for other components", name)
		}

		tracker.OutdateCreates()
		if tracker.OtherMayCreate(at, web.ID) || tracker.Gainer(at, web.ID) != api.ID {
			t.Errorf("an outdated %s does not count just for moves", name)
		}

		gain(tracker, at, api.ID)
		if !tracker.OtherMayCreate(at, web.ID) {
			t.Errorf("a repeated %s does not count", name)
		}
	}
}

// terraform test plans again after an apply, and after a plan that it never applies.
func TestWhichGainsALaterPlanFinds(t *testing.T) {
	for name, c := range map[string]struct {
		end func(*Tracker)
		// run is that of the process that ends, which is the gainer itself if it is empty.
		run, want string
	}{
		"the plan's own process withdraws":    {(*Tracker).Withdraw, "", ""},
		"a further run of its process begins": {New().Follow, "", ""},
		"an alias withdraws":                  {(*Tracker).Withdraw, "run", api.ID},
		"another process of the run applies":  {(*Tracker).StopSharing, "run", ""},
		"another run applies":                 {(*Tracker).StopSharing, "run2", api.ID},
	} {
		t.Run(name, func(t *testing.T) {
			dir, at := t.TempDir(), ObjectOf(web, settings)
			processOf := func(run string) *Tracker {
				process := New()
				process.Journal = hint.OpenJournal(dir, run)
				t.Cleanup(process.Withdraw)
				return process
			}

			ending := processOf("run")
			ending.Gain(at, api.ID)
			if c.run != "" {
				ending = processOf(c.run)
			}
			c.end(ending)

			if gainer := processOf("run").ForeignGainer(at); gainer != c.want {
				t.Errorf("the gainer is %q, want %q", gainer, c.want)
			}
		})
	}
}

// In terraform test, the process of an alias outlives the applies of the others.
func TestAProcessStillSharesAfterAnotherHasApplied(t *testing.T) {
	dir, at := t.TempDir(), ObjectOf(web, settings)
	alias, applying, later := New(), New(), New()
	for _, process := range []*Tracker{alias, applying, later} {
		process.Journal = hint.OpenJournal(dir, "run")
	}

	applying.StopSharing()
	alias.Gain(at, api.ID)
	if own, other := alias.ForeignGainer(at), later.ForeignGainer(at); own != "" || other != api.ID {
		t.Errorf("the foreign gainer is %q for its own process, and %q for the other", own, other)
	}
}

func TestProcessesOfARunShareTheirMoves(t *testing.T) {
	dir, at := t.TempDir(), ObjectOf(web, settings)
	gaining, losing := New(), New()
	gaining.Journal, losing.Journal = hint.OpenJournal(dir, "run"), hint.OpenJournal(dir, "run")
	defer gaining.StopSharing()
	defer losing.StopSharing()
	gaining.Gain(at, api.ID)
	if own, other := gaining.ForeignGainer(at), losing.ForeignGainer(at); own != "" || other != api.ID {
		t.Errorf("the foreign gainer is %q for its own process, and %q for the other", own, other)
	}
	if getter := losing.Lose(at, Loss{Owner: web.ID, Destroyed: true}); getter != api.ID {
		t.Errorf("the getter is %q", getter)
	}
	if loss, lost := gaining.Loser(at); lost {
		t.Errorf("the object stays, but the other process knows of %+v", loss)
	}
}

func TestAwaitPlansEndsWithTheLastPlanOrAtItsLimit(t *testing.T) {
	for planning, want := range map[time.Duration]time.Duration{time.Second: time.Second, time.Minute: awaitLimit} {
		synctest.Test(t, func(t *testing.T) {
			tracker, start := New(), time.Now()
			tracker.BeginPlan(api.ID)
			defer time.AfterFunc(planning, func() { tracker.EndPlan(api.ID) }).Stop()
			tracker.AwaitPlans(t.Context())
			if time.Since(start) != want {
				t.Errorf("waited %s for a plan of %s", time.Since(start), planning)
			}
		})
	}
}

func TestADestroyIgnoresTheGainsOfThePlanBeforeIt(t *testing.T) {
	for name, c := range map[string]struct {
		// reader and gainer are the processes that refresh web, and that plan api. The process "own" plans web.
		reader, gainer string
		destroyed      bool
		getter         string
	}{
		"a destroy deletes an object that was about to move": {"earlier", "earlier", true, ""},
		"also if it was about to move to an alias":           {"earlier", "alias", true, ""},
		"a removed component leaves it to an alias":          {"own", "alias", true, api.ID},
		"a gain of the same process always counts":           {"earlier", "own", true, api.ID},
		"an update heeds every gain":                         {"earlier", "alias", false, api.ID},
	} {
		t.Run(name, func(t *testing.T) {
			dir, at := t.TempDir(), ObjectOf(web, settings)
			processes := map[string]*Tracker{"earlier": New(), "alias": New(), "own": New()}
			for _, process := range processes {
				process.Journal = hint.OpenJournal(dir, "run")
				t.Cleanup(process.StopSharing)
			}
			processes[c.reader].BeginRefresh(web.ID)
			processes[c.gainer].BeginRefresh(api.ID)
			processes[c.gainer].Gain(at, api.ID)
			getter := processes["own"].Lose(at, Loss{Owner: web.ID, Destroyed: c.destroyed})
			if later := processes["own"].Gainer(at, web.ID); getter != c.getter || later != c.getter {
				t.Errorf("the getter is %q, and then %q, want %q", getter, later, c.getter)
			}
		})
	}
}

func TestATeardownIgnoresTheGainsOfARunThatOnlyPlanned(t *testing.T) {
	for name, c := range map[string]struct {
		// refreshedBefore is what the former run has refreshed.
		refreshedBefore           string
		refreshesAgain, destroyed bool
		getter                    string
	}{
		"the teardown deletes the object":        {web.ID, false, true, ""},
		"a further run removes the component":    {web.ID, true, true, api.ID},
		"an update heeds the gain":               {web.ID, false, false, api.ID},
		"only another component had its refresh": {distant.ID, false, true, api.ID},
	} {
		t.Run(name, func(t *testing.T) {
			dir, at := t.TempDir(), ObjectOf(web, settings)
			former, alias, next := New(), New(), New()
			former.Journal, alias.Journal = hint.OpenJournal(dir, "run"), hint.OpenJournal(dir, "run")
			former.BeginRefresh(c.refreshedBefore)
			alias.Gain(at, api.ID)

			next.Follow(former)
			next.Journal = hint.OpenJournal(dir, "run")
			if c.refreshesAgain {
				next.BeginRefresh(web.ID)
			}
			if getter := next.Lose(at, Loss{Owner: web.ID, Destroyed: c.destroyed}); getter != c.getter {
				t.Errorf("the getter is %q, want %q", getter, c.getter)
			}
		})
	}
}
