package write

import (
	"context"
	"errors"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsAreReadAgainBeforeTheirWrite(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"one that a hook writes":       {testchange.Of(decide.Keep, web, testchange.Rerun), true},
		"no regular object":            {testchange.Of(decide.Update, web), false},
		"no hook that the plan adopts": {testchange.Of(decide.Adopt, web, testchange.Rerun), false},
		"no hook that is a shared CRD": {testchange.Of(decide.Keep, databaseCRD, testchange.Rerun, testchange.Shared), false},
	} {
		if got := needsAnotherRead(c.change); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichAwaitedObjectsTheComponentCreates(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"with if-absent, one that has gone since the plan": {
			testchange.Of(decide.Await, web, testchange.IfAbsent, testchange.Absent), true,
		},
		"none that still exists":           {testchange.Of(decide.Await, web, testchange.IfAbsent), false},
		"none that only others may create": {testchange.Of(decide.Await, web, testchange.Absent), false},
	} {
		if got := createsInsteadOfWaiting(c.change); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenAWriteStartsOver(t *testing.T) {
	removedVersion := errors.New("request to convert CR to an invalid group/version: example.org/v1beta1")
	for name, c := range map[string]struct {
		err, interruption error
		attempt           int
		want              bool
	}{
		"somebody is deleting the object":       {attempt: 1, want: true},
		"somebody has deleted it":               {err: testinput.ErrGone, attempt: 1, want: true},
		"somebody has edited it":                {err: testinput.ErrConflict, attempt: 4, want: true},
		"a manager uses a removed version":      {err: removedVersion, attempt: 1, want: true},
		"a webhook denies the manifest":         {err: testinput.ErrDenied, attempt: 1},
		"the fifth conflict is the last":        {err: testinput.ErrConflict, attempt: 5},
		"Ctrl-C comes together with a conflict": {err: testinput.ErrConflict, interruption: context.Canceled, attempt: 1},
	} {
		if got := startsOver(testinput.Context(t, c.interruption), c.err, c.attempt); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichRefusedUpdatesDeleteTheirObject(t *testing.T) {
	ifImmutable := testchange.UpdatePolicy(component.UpdateRecreateIfImmutable)
	for name, c := range map[string]struct {
		change *decide.Change
		err    error
		want   bool
	}{
		"none by default":                {testchange.Of(decide.Update, web), testinput.ErrImmutable, false},
		"one with recreate-if-immutable": {testchange.Of(decide.Update, web, ifImmutable), testinput.ErrImmutable, true},
		"one whose recreation the plan shows": {
			testchange.Of(decide.Update, web, (*decide.Change).RecreateImmutable), testinput.ErrImmutable, true,
		},
		"none that a webhook denies":            {testchange.Of(decide.Update, web, ifImmutable), testinput.ErrDenied, false},
		"no adoption, whatever its policy says": {testchange.Of(decide.Adopt, web, ifImmutable), testinput.ErrImmutable, false},
	} {
		if got := offlineWriter().recreatesAfter(c.change, c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAnObjectThatOthersHaveGotSinceThePlan(t *testing.T) {
	const created, lost = "Object was created after the plan", "Object no longer belongs to the component"
	for name, c := range map[string]struct {
		planned   decide.Action
		id        string
		ownership component.Ownership
		want      string
	}{
		"another component has installed the same CRD": {decide.Create, databaseCRD, component.Foreign, "shared"},
		"another component has adopted it first":       {decide.Adopt, databaseCRD, component.Foreign, "shared"},
		"somebody has installed it by hand":            {decide.Create, databaseCRD, component.Unowned, created},
		"another component has adopted our CRD":        {decide.Update, databaseCRD, component.Foreign, lost},
		"no other kind is shared":                      {decide.Create, web, component.Foreign, created},
	} {
		change := testchange.Of(c.planned, c.id, testchange.Live())
		got := titleOf(offlineWriter().decideOn(change, c.ownership, false))
		if change.SharedWith() != "" {
			got += "shared"
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichDeletionsTakeAWorkloadDown(t *testing.T) {
	for name, c := range map[string]struct {
		id              string
		keepsPods, want bool
	}{
		"that of a StatefulSet":            {id: db, want: true},
		"unless its successor adopts them": {id: db, keepsPods: true},
		"a Service has no pods":            {id: "Service/shop/db"},
	} {
		w := offlineWriter()
		if c.keepsPods {
			w.Recreations.SetSuccessor(testinput.ID(c.id), testinput.Object(c.id))
		}
		if got := w.losesPods(testinput.ID(c.id), testinput.Object(c.id)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhoseDeletionTheWriterMayFinish(t *testing.T) {
	for name, c := range map[string]struct {
		trait testchange.Trait
		want  bool
	}{
		"an object with our label":                 {testchange.Live(ourLabel), true},
		"one whose label a controller has changed": {testchange.Recorded(record.Item{UID: "first"}), true},
		"no namesake of the recorded object":       {testchange.Recorded(record.Item{UID: "earlier"}), false},
		"no object of others":                      {testchange.Live(), false},
	} {
		if got := offlineWriter().wasOurs(testchange.Of(decide.Update, web, c.trait)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhatBringsBackADeletedWorkload(t *testing.T) {
	for name, c := range map[string]struct {
		policy    component.NotReadyPolicy
		rollsBack bool
		want      string
	}{
		"there is no rollback":      {component.NotReadyIsError, false, "the next apply"},
		"a rollback follows":        {component.NotReadyRollsBack, false, "the rollback or the next apply"},
		"the rollback itself fails": {component.NotReadyRollsBack, true, "the next apply"},
	} {
		w := Writer{RollsBack: c.rollsBack}
		w.Component.OnNotReady = c.policy
		if got := w.nextCreation(); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
