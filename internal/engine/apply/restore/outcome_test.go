package restore

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/patch"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// recordOf returns a record whose objects all have the same planned text.
func recordOf(planned string, names ...string) *record.Record {
	rec := &record.Record{Phase: record.Ready}
	for _, name := range names {
		rec.Inventory = append(rec.Inventory, record.Item{Key: name, ID: object.ID{Kind: "Secret", Name: name}, Planned: planned})
	}
	return rec
}

// The update has changed the object a, and added b.
func TestOutcome(t *testing.T) {
	restored, deleted := formerObject{settled: true, live: &unstructured.Unstructured{}}, addedObject{exists: true, deleted: true}
	for name, c := range map[string]struct {
		outcome    Outcome
		a          formerObject
		b          addedObject
		want, says string
	}{
		"everything is restored":   {a: restored, b: deleted, want: "Ready map[a:old]", says: "Restored:\n   Secret/a"},
		"the update had not begun": {a: formerObject{settled: true}, want: "Ready map[a:old]", says: "has not changed any objects"},
		"an added object stays": {
			a: restored, b: addedObject{exists: true, whyStays: "data"}, want: "Ready map[a:old b:new]", says: "Secret/b stays: data",
		},
		"an object is refused": {a: formerObject{err: errors.New("denied")}, b: deleted, want: "Error map[a:new]", says: "Secret/a: denied"},
		"an error names the object itself": {
			a: formerObject{err: &fault.ObjectError{ID: object.ID{Kind: "Secret", Name: "a"}, Err: errors.New("denied")}}, b: deleted,
			want: "Error map[a:new]", says: "   Secret/a: denied",
		},
		"an object is not ready again": {
			outcome: Outcome{unready: []string{"a"}}, a: restored, b: deleted, want: "Error map[a:old]", says: "not ready yet",
		},
		"the rollback is interrupted": {
			outcome: Outcome{unfinished: errors.New("no answer")}, a: restored, want: "Error map[a:old b:new]", says: "interrupted: no answer",
		},
	} {
		t.Run(name, func(t *testing.T) {
			failed, o := recordOf("new", "a", "b"), c.outcome
			c.a.original.Key, c.a.change, c.b.item = "a", &decide.Change{Want: &component.Want{ID: failed.Inventory[0].ID}}, failed.Inventory[1]
			o.backup = &record.Backup{Record: recordOf("old", "a"), Objects: map[string]string{"a": "old"}, Changes: map[string]string{}}
			o.former, o.added = []*formerObject{&c.a}, []*addedObject{&c.b}
			rec := o.restoredRecord(failed)
			if got := fmt.Sprintf("%s %v", rec.Phase, o.State(rec).Objects); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			if report := o.Report(session.New(session.Options{}), "n/c"); !strings.Contains(report.Error(), c.says) {
				t.Errorf("the report does not say %q:\n%s", c.says, report)
			}
		})
	}
}

func TestTheTitleOfARollback(t *testing.T) {
	restored, refused := restoredObject(web), &formerObject{err: testinput.ErrDenied}
	for want, outcome := range map[string]Outcome{
		"Component shop/web was rolled back":                 {former: []*formerObject{restored}, unready: []string{web}},
		"Component shop/web was partly rolled back":          {former: []*formerObject{restored, refused}},
		"The rollback of component shop/web is not finished": {former: []*formerObject{refused}, unfinished: testinput.ErrUnreachable},
	} {
		if got := outcome.title("shop/web"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnUnfinishedRollbackDoesNotClaimThatNothingHasChanged(t *testing.T) {
	report := (&Outcome{unfinished: testinput.ErrUnreachable}).Report(session.New(session.Options{}), "shop/web")
	if strings.Contains(report.Error(), "has not changed any objects") {
		t.Error(report)
	}
}

func TestWhichEntryAnUnfinishedRollbackLeaves(t *testing.T) {
	for name, c := range map[string]struct {
		former formerObject
		want   string
	}{
		"a restored object has the former one": {formerObject{settled: true}, "old"},
		"any other has that of the update":     {formerObject{}, "new"},
		"so has a Job that does not run again": {formerObject{settled: true, ended: true}, "new"},
	} {
		c.former.original.Key = "a"
		outcome := Outcome{
			backup:     &record.Backup{Record: recordOf("old", "a")},
			former:     []*formerObject{&c.former},
			unfinished: testinput.ErrUnreachable,
		}
		if got := outcome.restoredRecord(recordOf("new", "a")).Inventory[0].Planned; got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestTheFormerValuesOfAPatchAfterARollback(t *testing.T) {
	for name, c := range map[string]struct {
		id      string
		isPatch bool
		want    types.UID
	}{
		"they are those that the last write has read": {"a", true, "current"},
		"a new patch leaves no entry":                 {"b", true, "former"},
		"an entry that is no patch changes nothing":   {"a", false, "former"},
	} {
		former, failed := recordOf("old", "a"), recordOf("new", c.id)
		former.Inventory[0].Undo = &patch.Undo{UID: "former"}
		failed.Inventory[0].Undo = &patch.Undo{UID: "current"}
		failed.Inventory[0].IsPatch = c.isPatch

		got := (&Outcome{backup: &record.Backup{Record: former}}).restoredRecord(failed).Inventory
		if len(got) != 1 || got[0].Undo.UID != c.want {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestTheStateAfterARollback(t *testing.T) {
	for name, c := range map[string]struct {
		after *record.Record
		want  string
	}{
		"a restored object keeps what the refresh has read": {recordOf("old", "a"), "map[a:drifted]"},
		"a refused one is as the update has left it":        {recordOf("new", "a"), "map[a:new]"},
		"an added one that stays enters the state":          {recordOf("new", "b"), "map[a:drifted b:new]"},
		"unless it was never applied":                       {recordOf("", "b"), "map[a:drifted]"},
	} {
		outcome := Outcome{backup: &record.Backup{Record: recordOf("old", "a"), Objects: map[string]string{"a": "drifted"}}}
		if got := fmt.Sprint(outcome.State(c.after).Objects); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
