package wait

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

var job = object.ID{Group: "batch", Kind: "Job", Namespace: "n", Name: "j"}

// watchOf returns a watch that reports the conditions of a Job, and then ends.
func watchOf(conditions ...string) <-chan cluster.Event {
	events := make(chan cluster.Event, len(conditions))
	for _, condition := range conditions {
		seen := cluster.Event{Type: cluster.Deleted, ID: job}
		if condition != "deleted" {
			seen.Type, seen.Object = cluster.Changed, &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "batch/v1", "kind": "Job",
				"status": map[string]any{"conditions": []any{map[string]any{"type": condition, "status": "True"}}},
			}}
		}
		events <- seen
	}
	close(events)
	return events
}

func TestFollow(t *testing.T) {
	for name, c := range map[string]struct {
		events    string
		action    decide.Action
		outwait   bool
		recreated int
		err       string
	}{
		"a ready object ends the wait":           {events: "Running Complete"},
		"a failure ends the wait":                {events: "Failed Complete", err: "not ready"},
		"a patient wait outlasts a failure":      {events: "Failed Complete", outwait: true},
		"a deleted object is recreated":          {events: "deleted Complete", recreated: 1},
		"an object is recreated three times":     {events: "deleted deleted deleted deleted", recreated: 3, err: "deleted it 4 times"},
		"an object of others is never recreated": {events: "deleted Complete", action: decide.Await},
	} {
		t.Run(name, func(t *testing.T) {
			target := &Target{Change: decide.Assuming(c.action, decide.Change{Want: &component.Want{ID: job}}), Deadline: time.Now().Add(time.Hour)}
			recreated := 0
			options := Options{OutwaitFailures: c.outwait, Vanished: func(context.Context, *decide.Change) (*Target, error) {
				recreated++
				return target, nil
			}}
			err := new(Waiter).follow(t.Context(), watchOf(strings.Fields(c.events)...), nil, map[object.ID]*Target{job: target}, options)
			ready := c.err == ""
			if (err == nil) != ready || target.IsReady() != ready || !strings.Contains(fmt.Sprint(err), c.err) || recreated != c.recreated {
				t.Errorf("got error %v, status %v and %d recreations, want %+v", err, target.Result, recreated, c)
			}
		})
	}
}

func TestTheFirstDeadlineEndsTheWatchAfterALastRead(t *testing.T) {
	for lastRead, ready := range map[string]bool{"Running": false, "Complete": true} {
		target := &Target{Change: &decide.Change{Want: &component.Want{ID: job}}, Deadline: time.Now()}
		pending := map[object.ID]*Target{job: target, {}: {Deadline: time.Now().Add(time.Hour)}}
		events := make(chan cluster.Event, 1)
		timeOut := func() {
			events <- <-watchOf(lastRead)
			close(events)
		}
		err := new(Waiter).follow(t.Context(), events, timeOut, pending, Options{})
		if err != nil || target.IsReady() != ready || (pending[job] == nil) != ready {
			t.Errorf("%s: got error %v and status %v", lastRead, err, target.Result)
		}
	}
}

func TestASlowLookLeavesTimeForTheWatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target := &Target{Change: &decide.Change{Want: &component.Want{ID: job}}, Deadline: time.Now().Add(time.Hour)}
		arriving := watchOf(strings.Fields(strings.Repeat("Running ", 50) + "Complete")...)
		events, looks := make(chan cluster.Event, cap(arriving)), 0
		slowLook := func() {
			looks++
			time.Sleep(readPodsEvery) // The clock is simulated.
			for event := range arriving {
				events <- event
			}
		}
		err := new(Waiter).follow(t.Context(), events, nil, map[object.ID]*Target{job: target}, Options{OutwaitFailures: true, showStatus: slowLook})
		if err != nil || !target.IsReady() || looks != 1 {
			t.Errorf("got error %v and status %v after %d looks, want readiness after one", err, target.Result, looks)
		}
	})
}

func TestAFailedObjectEndsTheWaitBeforeItBegins(t *testing.T) {
	target := targetOf(testchange.Of(decide.Create, migration))
	target.Result.State = status.Failed
	if err := offlineWaiter().Await(t.Context(), []*Target{target}, Options{}); !errors.Is(err, ErrNotReady) {
		t.Errorf("got %v", err)
	}
}

func TestWhichObjectsAreNotLookedForAtTheStartOfAWatch(t *testing.T) {
	for name, c := range map[string]struct {
		action       decide.Action
		seen         bool
		interruption error
	}{
		"one that the watch has reported":    {action: decide.Create, seen: true},
		"one that others have yet to create": {action: decide.Await},
		"any after Ctrl-C":                   {action: decide.Create, interruption: context.Canceled},
	} {
		target := targetOf(testchange.Of(c.action, web))
		target.seen = c.seen
		pending := map[object.ID]*Target{target.Change.ID: target}
		if err := offlineWaiter().handleUnseen(testinput.Context(t, c.interruption), pending, Options{}); err != nil || len(pending) != 1 {
			t.Errorf("%s: got %v, and %d pending objects", name, err, len(pending))
		}
	}
}

func TestWhichObjectThatHasLeftTheWatchIsStillOurs(t *testing.T) {
	w := offlineWaiter()
	w.Owner = component.NewOwner("cluster", "shop", "web")
	live := testinput.Object(web, testinput.Label(object.AnnotationPrefix+"/owner-id", w.Owner.Hash))
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"the one that was written":    {testchange.Of(decide.Update, web), true},
		"none that was never seen":    {testchange.Of(decide.Create, web), false},
		"none that belongs to others": {testchange.Of(decide.Await, web), false},
	} {
		if got := w.stillOwns(t.Context(), targetOf(c.change), live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheFirstOfManyDeadlinesCounts(t *testing.T) {
	first := time.Now()
	pending := map[object.ID]*Target{}
	for i := range 100 {
		pending[object.ID{Name: strconv.Itoa(i)}] = &Target{Deadline: first.Add(time.Duration(i) * time.Second)}
	}
	if got := earliestDue(pending); !got.Equal(first) {
		t.Errorf("got %s, want %s", got, first)
	}
}
