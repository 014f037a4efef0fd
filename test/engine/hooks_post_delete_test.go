package engine_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// cleanupChart has a post-delete Job that needs the objects of other hooks.
func cleanupChart() string {
	return settings + `---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: setup, annotations: {helm.sh/hook: pre-install}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: token, annotations: {helm.sh/hook: pre-delete}}}
` + strings.Replace(hookJob("cleanup", "post-install,post-upgrade,post-delete", ""),
		"restartPolicy", "serviceAccountName: setup, restartPolicy", 1)
}

func (r *rig) wantCleanupChartGone() {
	r.Helper()
	for _, id := range []string{"ConfigMap/settings", "ServiceAccount/setup", "Secret/token", "Job.batch/cleanup", "Secret/component.c"} {
		if r.live(id) != nil {
			r.Errorf("%s is left", id)
		}
	}
}

func TestPostDeleteHooksFindTheObjectsOfOtherHooks(t *testing.T) {
	t.Parallel()
	// The Namespace is a regular object, so it takes along the hook in it.
	s := newRig(t).chartStory("c", ownNamespace+`{apiVersion: v1, kind: ConfigMap,
  metadata: {name: inside, namespace: NAMESPACE-own, annotations: {helm.sh/hook: post-install}}}
---
`+cleanupChart())
	s.mustApply()
	s.wire.clear()

	s.compare("cleanup", s.createdDuring(s.mustDestroy))

	deletions := s.deletions()
	if len(deletions) != 7 {
		t.Fatalf("the destroy has deleted %v", deletions)
	}
	// The Job of the installation goes with the regular objects, and that of the deletion with the hooks.
	s.compare([]string{"configmaps/settings", "jobs/cleanup", "namespaces/NAMESPACE-own"}, slices.Sorted(slices.Values(deletions[:3])))
	s.wantCleanupChartGone()
}

func TestAnInterruptedDestroyKeepsWhatPostDeleteHooksNeed(t *testing.T) {
	t.Parallel()
	for name, last := range map[string]func(request) bool{
		"among the regular objects": writesTo("configmaps/settings"),
		"during the hook":           createsJob,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", cleanupChart())
			s.mustApply()
			created := s.creations()
			ctx, kill := context.WithCancel(t.Context())
			defer kill()
			s.wire.ended = kill
			s.wire.refuseAfter(last)

			_, err := s.runDeletion(ctx, engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience, Approved: s.planDelete()})
			if err == nil {
				t.Fatal("the deletion was not interrupted")
			}
			s.wire.refuseAfter(nil)
			s.mustLive("ServiceAccount/setup")
			s.mustLive("Secret/token")

			s.engine = s.newEngine(engine.Options{}, nil)
			s.mustDestroy()
			s.compare([]string{"cleanup"}, created())
			s.wantCleanupChartGone()
		})
	}
}

func TestSkippedDeleteHooksPostponeNothing(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", annotatedMap("last", `terraform-provider-component/delete-order: "1"`, "v")+cleanupChart())
	s.mustApply()
	s.wire.clear()

	s.component.SkipDeleteHooks = true
	s.mustDestroy()

	deletions := s.deletions()
	s.compare([]string{"configmaps/last", "secrets/component.c"}, deletions[len(deletions)-2:])
	s.wantCleanupChartGone()
}
