package health

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// live returns an object of a kind; nil without fields.
func live(t *testing.T, kind, fields string) *unstructured.Unstructured {
	t.Helper()
	if fields == "" {
		return nil
	}
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{kind: A, "+fields+"}"), obj); err != nil {
		t.Fatal(err)
	}
	obj.SetGroupVersionKind(schema.ParseGroupKind(kind).WithVersion("v1"))
	return obj
}

func TestReadyObjects(t *testing.T) {
	for _, test := range []struct {
		kind, fields string
		want         Word
	}{
		{"ConfigMap", "data: {}", ""},
		{"Tool.shop.example", "spec: {suspend: true}", ""},
		{"Deployment.apps", "spec: {replicas: 2}", Healthy},
		{"Deployment.apps", "spec: {replicas: 0}", Stopped},
		{"DaemonSet.apps", "status: {desiredNumberScheduled: 1}", Healthy},
		{"Job.batch", "spec: {}", Completed},
		{"CronJob.batch", "spec: {}", Healthy},
		{"CronJob.batch", "spec: {suspend: true}", Stopped},
		{"Pod", "status: {phase: Running}", Healthy},
		{"Pod", "status: {phase: Succeeded}", Completed},
	} {
		if got := OfReady(live(t, test.kind, test.fields)); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestObjectsThatWereReady(t *testing.T) {
	for _, test := range []struct {
		kind, fields string
		state        status.State
		want         Word
	}{
		{"ConfigMap", "", "", Degraded},
		{"Deployment.apps", "", "", Down},
		{"Deployment.apps", "spec: {replicas: 2}", status.Failed, Down},
		{"Deployment.apps", "spec: {replicas: 2}, status: {availableReplicas: 1}", status.InProgress, Degraded},
		{"Deployment.apps", "spec: {replicas: 2}, status: {availableReplicas: 2}", status.InProgress, Updating},
		{"DaemonSet.apps", "status: {desiredNumberScheduled: 2, numberAvailable: 1}", status.InProgress, Degraded},
		{"Job.batch", "spec: {}", status.Failed, Failed},
	} {
		kind := schema.ParseGroupKind(test.kind)
		item := &record.Item{ID: object.ID{Group: kind.Group, Kind: kind.Kind}, Phase: record.ItemReady}
		if got := OfUnready(&record.Record{}, item, live(t, test.kind, test.fields), test.state); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestUnfinishedApplies(t *testing.T) {
	for name, test := range map[string]struct {
		rec             record.Record
		phase           record.ItemPhase
		state           status.State
		ofRecord, ofPod Word
	}{
		"an installation runs":       {record.Record{}, record.Scheduled, status.InProgress, Creating, Creating},
		"an update runs":             {record.Record{Installed: true}, record.Updating, status.InProgress, Updating, Updating},
		"an update adds the pod":     {record.Record{Installed: true}, record.Creating, status.InProgress, Updating, Creating},
		"the pod has failed":         {record.Record{}, record.Creating, status.Failed, Creating, Failed},
		"an installation has failed": {record.Record{Phase: record.Error}, record.Updating, status.InProgress, Failed, Failed},
		"an update has failed":       {record.Record{Phase: record.Error, Installed: true}, record.Updating, status.InProgress, Failed, Down},
		"the component is suspended": {record.Record{Reason: record.StatusSuspended}, record.Creating, status.InProgress, Suspended, Failed},
	} {
		item := &record.Item{ID: object.ID{Kind: "Pod"}, Phase: test.phase, Planned: "{}"}
		got := []Word{OfRecord(&test.rec), OfUnready(&test.rec, item, live(t, "Pod", "spec: {}"), test.state)}
		if diff := cmp.Diff([]Word{test.ofRecord, test.ofPod}, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
