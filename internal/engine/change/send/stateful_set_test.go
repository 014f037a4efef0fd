package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func pvcTemplate(name, size string) string {
	return "volumeClaimTemplates: [{metadata: {name: " + name + "}, spec: {resources: {requests: {storage: " + size + "}}}}]"
}

func retention(policies string) string {
	return "persistentVolumeClaimRetentionPolicy: {" + policies + "}"
}

func TestKeepsPods(t *testing.T) {
	small, large := pvcTemplate("data", "1Gi"), pvcTemplate("data", "2Gi")
	for name, c := range map[string]struct {
		kind, live, manifest string
		policy               component.UpdatePolicy
		want                 bool
	}{
		"a template grows":       {kind: aStatefulSet, live: small, manifest: large, want: true},
		"pods start in parallel": {kind: aStatefulSet, manifest: "podManagementPolicy: Parallel", want: true},
		"a template is renamed":  {kind: aStatefulSet, live: small, manifest: pvcTemplate("other", "1Gi")},
		"a template is added":    {kind: aStatefulSet, manifest: small},
		"the service changes":    {kind: aStatefulSet, live: "serviceName: a", manifest: "serviceName: b"},
		"the selector changes":   {kind: aStatefulSet, live: "selector: {matchLabels: {app: a}}", manifest: "selector: {matchLabels: {app: b}}"},
		"the policy is recreate": {kind: aStatefulSet, live: small, manifest: large, policy: component.UpdateRecreate},
		"it is no StatefulSet":   {kind: aDeployment},
	} {
		change := updateOf(t, c.kind, c.live, c.manifest)
		change.Policies.Update = c.policy
		if got := KeepsPods(change); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

// The first step updates the live StatefulSet. Its successor then has all that the manifest asks for.
func TestTheTwoStepsOfReplacingAStatefulSet(t *testing.T) {
	s := session.New(session.Options{})
	deletes, retains := retention("whenDeleted: Delete"), retention("whenDeleted: Retain")
	for name, c := range map[string]struct {
		live, manifest, first string
		pods                  int64
	}{
		"a mutable field changes at once": {live: "minReadySeconds: 1", manifest: "minReadySeconds: 2", first: "minReadySeconds: 2"},
		"a larger template waits":         {live: pvcTemplate("a", "1Gi"), manifest: pvcTemplate("a", "2Gi"), first: pvcTemplate("a", "1Gi")},
		"a new immutable field waits":     {live: "replicas: 1", manifest: "replicas: 1, revisionHistoryLimit: 3", first: "replicas: 1"},
		"more replicas wait":              {live: "replicas: 2", manifest: "replicas: 5", first: "replicas: 2"},
		"fewer replicas do not wait":      {live: "replicas: 2", manifest: "replicas: 1", first: "replicas: 1"},
		"terminating pods count":          {live: "replicas: 2", pods: 3, manifest: "replicas: 5", first: "replicas: 3"},
		"a new deletion of PVCs waits":    {live: retains, manifest: deletes, first: retains},
		"the retention of PVCs does not":  {live: deletes, manifest: retains, first: retains},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, aStatefulSet, c.live, c.manifest)
			change.Live.Object["status"] = map[string]any{"replicas": c.pods}
			s.OwnerLabels().SetDigest(change.Live, "old")
			first := MutablePart(s, change)
			wantSpec(t, first.Object, c.first)
			successor := Successor(s, change, first.Object)
			wantSpec(t, successor, c.manifest)
			if diff := cmp.Diff([]string{"old", "new"}, []string{first.Digest, s.OwnerLabels().DigestOf(successor)}); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWithoutGrowth(t *testing.T) {
	for size, grows := range map[string]bool{"3Gi": true, "2Gi": false, "2048Mi": false, "1Gi": false} {
		t.Run(size, func(t *testing.T) {
			change := updateOf(t, aStatefulSet, pvcTemplate("data", "2Gi"), pvcTemplate("data", size))
			update := WithoutGrowth(session.New(session.Options{}), change)
			if grows != (update != nil) {
				t.Fatalf("the update is %v", update)
			}
			if grows {
				wantSpec(t, update.Object, pvcTemplate("data", "2Gi"))
			}
			wantSpec(t, change.Object, pvcTemplate("data", size))
		})
	}
}
