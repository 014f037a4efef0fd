package health

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestReportOfAComponent(t *testing.T) {
	access, owner := session.New(session.Options{}), component.Owner{Hash: "ours"}
	live := observe.LiveObjects{}
	// item returns an applied object. It exists if it has an owner.
	item := func(kind, name, hash string, phase record.ItemPhase) record.Item {
		id := object.ID{Kind: kind, Name: name}
		if hash != "" {
			live[id] = &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": kind}}
			live[id].SetLabels(map[string]string{access.OwnerLabels().Owner(): hash})
		}
		return record.Item{Key: name, ID: id, Phase: phase, Planned: "{}"}
	}
	ready, taken := item("ConfigMap", "a", "ours", record.ItemReady), item("ConfigMap", "b", "theirs", record.ItemReady)
	lost, purged := item("Pod", "c", "", record.ItemReady), item("Pod", "d", "", record.Completed)
	shared, left := taken, lost
	shared.OwnedByOthers, left.Postponed = true, true
	for name, test := range map[string]struct {
		phase record.Phase
		items []record.Item
		want  string
	}{
		"only configuration":          {record.Ready, []record.Item{ready}, "Healthy () Ready/Ready"},
		"the work is done":            {record.Ready, []record.Item{ready, purged}, "Completed () Ready/Ready Completed/Completed"},
		"others have taken an object": {record.Ready, []record.Item{taken}, "Degraded (b: Missing: it no longer exists) Ready/Missing"},
		"others share an object":      {record.Ready, []record.Item{shared}, "Healthy () Ready/Ready"},
		"an object has left":          {record.Ready, []record.Item{left}, "Healthy ()"},
		"the worst object counts": {record.Ready, []record.Item{lost, taken, ready},
			"Down (c: Missing: it no longer exists) Ready/Ready Ready/Missing Ready/Missing"},
		"only the apply has failed": {record.Error, []record.Item{ready}, "Failed (the last apply: Error: R) Ready/Ready"},
		"a wave was not reached": {record.Error, []record.Item{{Key: "e", Phase: record.Scheduled}},
			"Failed (e: Missing: it has not been applied yet) ScheduledForApplication/Missing"},
	} {
		report, err := newReporter(access, live, 0).report(t.Context(),
			&record.Record{Phase: test.phase, Reason: "R", Revision: 3, Inventory: test.items}, owner)
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprintf("%s (%s)", report.Health, report.Message)
		for _, about := range report.Objects {
			got += " " + about.Phase + "/" + about.State
		}
		if got != test.want || !report.Exists || report.Revision != 3 {
			t.Errorf("%s: got %q, want %q: %+v", name, got, test.want, report)
		}
	}
}

func TestTheMostUrgentComponentCounts(t *testing.T) {
	var reports []*Report
	for i, word := range []Word{Completed, Stopped, Healthy, Suspended, Creating, Updating, Degraded, Failed, Down} {
		reports = slices.Insert(reports, (i+1)/2, &Report{Health: word})
		if got := Worst(reports).Health; got != word {
			t.Errorf("got %s, want %s", got, word)
		}
	}
}

func TestTheGraceOfAnObjectWithoutPodsBeginsWithItsCondition(t *testing.T) {
	access, owner := session.New(session.Options{}), component.Owner{Hash: "ours"}
	id := object.ID{Group: "example.org", Kind: "Queue", Namespace: "shop", Name: "orders"}
	rec := &record.Record{Phase: record.Ready, Inventory: []record.Item{{Key: "orders", ID: id, Phase: record.ItemReady, Planned: "{}"}}}
	ago := func(d time.Duration) string { return time.Now().Add(-d).Format(time.RFC3339) }

	for since, want := range map[string]Word{ago(time.Minute): Healthy, ago(2 * time.Hour): Degraded, "": Degraded} {
		live := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "example.org/v1",
			"kind":       "Queue",
			"status": map[string]any{
				"conditions": []any{map[string]any{"type": "Ready", "status": "False", "lastTransitionTime": since}},
			},
		}}
		live.SetLabels(map[string]string{access.OwnerLabels().Owner(): owner.Hash})
		// As in a list of many namespaces, the pods of all were read at once. There are none.
		r := newReporter(access, observe.LiveObjects{id: live}, time.Hour)
		r.allNamespaces = true
		r.pods[""] = &diagnosis.Descendants{}

		report, err := r.report(t.Context(), rec, owner)
		if err != nil {
			t.Fatal(err)
		}
		if report.Health != want {
			t.Errorf("unready since %q: got %s, want %s", since, report.Health, want)
		}
	}
}
