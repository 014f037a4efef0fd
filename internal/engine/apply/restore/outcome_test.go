package restore

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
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
