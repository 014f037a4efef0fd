package follow

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

var ownerLabels = component.OwnerLabels{Prefix: "test"}

// reported returns an object whose recorded digest is "old". digest is that of the live object; empty
// if there is none.
func reported(key string, item record.Item, digest, state string) health.ObjectReport {
	item.Digest = "old"
	about := health.ObjectReport{Key: key, Item: &item, State: state, Health: health.Updating}
	if state == "Ready" {
		about.Health = ""
	}
	if digest != "" {
		about.Live = &unstructured.Unstructured{}
		about.Live.SetAnnotations(map[string]string{ownerLabels.Digest(): digest})
	}
	return about
}

func snapshotOf(rec record.Record, objects ...health.ObjectReport) *Snapshot {
	about := &health.Report{Component: "shop/web", Status: string(rec.Phase), Objects: objects}
	return &Snapshot{Record: &rec, Report: about, Groups: groupsOf(&rec, about, ownerLabels, nil), Result: Running}
}

func TestGroups(t *testing.T) {
	hook := record.Traits{Hook: true}
	s := snapshotOf(record.Record{Phase: record.Processing},
		reported("former", record.Item{Phase: record.DeletionScheduled}, "old", "Ready"),
		reported("later", record.Item{Phase: record.Scheduled, ApplyOrder: 5}, "old", "Ready"),
		reported("new", record.Item{Phase: record.Scheduled, ApplyOrder: 5}, "", "Missing"),
		reported("rolling", record.Item{Phase: record.Scheduled}, "new", "InProgress"),
		reported("written", record.Item{Phase: record.Scheduled}, "new", "Ready"),
		reported("second", record.Item{Phase: record.ItemReady, Traits: hook}, "old", "Ready"),
		reported("first", record.Item{Phase: record.ItemReady, ApplyOrder: -9, Traits: hook}, "old", "Ready"),
	)
	var got []string
	for _, group := range s.Groups {
		for _, o := range group.Objects {
			got = append(got, group.Title+": "+o.Key+" "+o.Status())
		}
	}
	want := []string{
		"hooks: first Ready", "hooks: second Ready", "wave 1 of 2: rolling InProgress", "wave 1 of 2: written Ready",
		"wave 2 of 2: later Scheduled", "wave 2 of 2: new Scheduled", "to delete: former Scheduled",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestResult(t *testing.T) {
	first := &record.Record{Counts: record.Counts{Applies: 2, Errors: 1}}
	in := func(phase record.Phase, reason string, applies, errors int64) record.Record {
		return record.Record{Phase: phase, Reason: reason, Counts: record.Counts{Applies: applies, Errors: errors}}
	}
	for name, c := range map[string]struct {
		record record.Record
		lease  lease
		state  string
		want   Result
	}{
		"all is ready":                           {in(record.Ready, "", 2, 1), leaseAbsent, "Ready", Ready},
		"the apply did not wait":                 {in(record.Ready, "", 2, 1), leaseAbsent, "InProgress", Waiting},
		"an object has failed since":             {in(record.Ready, "", 2, 1), leaseAbsent, "Failed", Failed},
		"the apply decides about its failures":   {in(record.Processing, "", 2, 1), leaseHeld, "Failed", Running},
		"an apply runs without a Lease":          {in(record.Processing, "", 2, 1), leaseAbsent, "Ready", Running},
		"the apply was killed":                   {in(record.Processing, "", 2, 1), leaseExpired, "Ready", Failed},
		"the apply has failed":                   {in(record.Error, "", 2, 2), leaseHeld, "Ready", Failed},
		"the apply was rolled back":              {in(record.Ready, "", 2, 2), leaseAbsent, "Ready", Failed},
		"the apply was withdrawn":                {in(record.Ready, "", 1, 1), leaseAbsent, "Ready", Failed},
		"the apply waits for others":             {in(record.Pending, "", 2, 1), leaseHeld, "Missing", Running},
		"it has waited for them in vain":         {in(record.Pending, "", 2, 1), leaseAbsent, "Missing", Failed},
		"nobody can tell whether it still waits": {in(record.Pending, "", 2, 1), leaseUnknown, "Missing", Running},
		"a deletion was given up":                {in(record.Deleting, "", 2, 1), leaseAbsent, "Ready", Failed},
		"the component is suspended":             {in(record.Pending, record.StatusSuspended, 2, 1), leaseAbsent, "Ready", Ready},
	} {
		s := snapshotOf(c.record, reported("web", record.Item{Phase: record.ItemReady}, "old", c.state))
		s.judge(first, c.lease)
		if s.Result != c.want {
			t.Errorf("%s: got %s, want %s", name, s.Result, c.want)
		}
	}
}

func TestEachChangeIsSaidOnce(t *testing.T) {
	at := func(state string) *Snapshot {
		return snapshotOf(record.Record{Phase: record.Processing, Revision: 2},
			reported("kept", record.Item{Phase: record.ItemReady}, "old", "Ready"),
			reported("web", record.Item{Phase: record.Scheduled}, "new", state),
			reported("later", record.Item{Phase: record.Scheduled, ApplyOrder: 1}, "", "Missing"))
	}
	var n Narrator
	got := [][]string{n.Lines(at("InProgress")), n.Lines(at("InProgress")), n.Lines(at("Ready"))}
	want := [][]string{{"shop/web, revision 2: Processing", "web: InProgress", "wave 1 of 2: 1 of 2 done"}, nil,
		{"web: Ready", "wave 1 of 2: 2 of 2 done"}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestStateOfPods(t *testing.T) {
	container := func(state corev1.ContainerState) []corev1.ContainerStatus {
		return []corev1.ContainerStatus{{State: state}}
	}
	for want, status := range map[string]corev1.PodStatus{
		"Pending": {Phase: corev1.PodPending},
		"Unschedulable": {
			Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable"}},
		},
		"ImagePullBackOff": {
			InitContainerStatuses: container(corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}),
		},
		"OOMKilled": {
			ContainerStatuses: container(corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "OOMKilled", ExitCode: 137}}),
		},
		"Running, not ready": {Phase: corev1.PodRunning},
		"Ready":              {Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
		"Completed":          {Phase: corev1.PodSucceeded},
	} {
		if got := stateOf(&corev1.Pod{Spec: corev1.PodSpec{RestartPolicy: corev1.RestartPolicyAlways}, Status: status}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWavesKeepTheNumbersOfTheApply(t *testing.T) {
	s := snapshotOf(record.Record{Waves: component.Waves{-1, 0, 5}}, reported("a", record.Item{Phase: record.ItemReady}, "old", "Ready"))
	if got := s.Groups[0].Title; got != "wave 2 of 3" {
		t.Errorf("got %s", got)
	}
}
