package decide

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestReplicasAfterAnUpdate(t *testing.T) {
	replicas := []loss.Field{loss.Replicas}
	for name, test := range map[string]struct {
		live     loss.Snapshot
		policy   component.UpdatePolicy
		manifest any
		ignored  []string
		want     string
	}{
		"the manifest wins":                  {manifest: int64(2), want: "2"},
		"an autoscaler keeps them":           {policy: component.UpdateSSAOverride, want: "3"},
		"they leave the manifest":            {live: loss.Snapshot{Merged: replicas}, policy: component.UpdateSSAMerge},
		"an override drops those of kubectl": {live: loss.Snapshot{Overridden: replicas}, policy: component.UpdateSSAOverride},
		"a merge keeps those of kubectl":     {live: loss.Snapshot{Overridden: replicas}, policy: component.UpdateSSAMerge, want: "3"},
		"a replacement drops all":            {policy: component.UpdateReplace},
		"they are ignored":                   {policy: component.UpdateReplace, manifest: int64(2), ignored: []string{"/spec/replicas"}, want: "3"},
		"a pattern ignores them":             {manifest: int64(2), ignored: []string{"/*"}, want: "3"},
		"another field is ignored":           {manifest: int64(2), ignored: []string{"/spec/replicas/x", "/spec/template"}, want: "2"},
		"former ones come back":              {live: loss.Snapshot{Former: loss.Rules{loss.Replicas: "5"}}, policy: component.UpdatePatch, want: "5"},
	} {
		test.live.Rules = loss.Rules{loss.Replicas: "3"}
		want := &component.Want{
			Object:   &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": test.manifest}}},
			Policies: component.Policies{Update: test.policy}, Ignored: test.ignored,
		}
		if got := RulesAfter(test.live, want)[loss.Replicas]; got != test.want {
			t.Errorf("%s: the replicas are %q, want %q", name, got, test.want)
		}
	}
}

func TestAStopNeverDeletesThePVCsOfItsReplicas(t *testing.T) {
	const deletes = "spec: {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}"
	for stopped, policy := range map[bool]string{false: "Delete", true: "Retain"} {
		want := &component.Want{Object: testinput.Object("StatefulSet.apps/shop/db", deletes), Stopped: stopped}
		if got := RulesAfter(loss.Snapshot{}, want)[loss.WhenScaled]; got != policy {
			t.Errorf("with stopped = %t, whenScaled is %q, want %q", stopped, got, policy)
		}
	}
}

func TestUndoingAPatchRestoresOnlyThePatchedRules(t *testing.T) {
	live := loss.Snapshot{Former: loss.Rules{loss.Replicas: "1"}}
	live.Rules = loss.Rules{loss.Replicas: "3", loss.WhenScaled: "Delete"}
	if diff := cmp.Diff(loss.Rules{loss.Replicas: "1", loss.WhenScaled: "Delete"}, live.RulesRestored()); diff != "" {
		t.Error(diff)
	}
}
