package engine_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAnInterruptedRollbackLeavesNoStatefulSetDown(t *testing.T) {
	t.Parallel()
	for name, listsPods := range map[string]bool{"it deletes the stuck pod": true, "it prints the command": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			set := workload("StatefulSet", "db", "")
			s := newRig(t).story("c", set)
			s.component.OnNotReady = component.NotReadyRollsBack
			s.mustApply()
			s.write(strings.Replace(set, "{labels:", "{annotations: {cluster.test/fail: image-pull}, labels:", 1))
			approved := s.mustPlan().Preview.Planned.Objects
			if !listsPods {
				defer s.failing(http.StatusInternalServerError, listOf("pods"))()
			}
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			go func() {
				defer cancel()
				s.eventuallyQuiet(func() bool {
					pod := s.live("Pod/db-0")
					return pod != nil && pod.GetAnnotations()["cluster.test/fail"] != ""
				})
			}()
			result, err := s.execute(ctx, approved)
			s.wantError(err, "The operation was interrupted", "was rolled back")
			s.compare(record.ReasonInterrupted, result.Status)
			// A busy controller can also use up the rollback's time.
			if !listsPods || strings.Contains(full(err), "pod NAME") {
				s.runAdvised(strings.Replace(s.advised(full(err), `( kubectl delete pod .*)`), "pod NAME", "pod db-0", 1))
			}
			s.eventually("the database is back", func() bool { return s.field(dbSet, "status.readyReplicas") == int64(1) })
		})
	}
}

// If the rollback waited for these pods, it would use up the time for its writes, and say "The run was cancelled" instead.
func TestACancelledRollbackDoesNotAwaitAnEndingPod(t *testing.T) {
	t.Parallel()
	lingering := strings.Replace(dbWith(""), "{labels:", "{annotations: {cluster.test/fail: not-ready, cluster.test/gone-after: 1h}, labels:", 1)
	lingering = withPodSpec(lingering, "terminationGracePeriodSeconds: 3600")
	for name, test := range map[string]struct{ former, title, says string }{
		"of an added workload":    {"", "was rolled back", "the cancelled run has not finished its deletion"},
		"of a recreated workload": {strings.ReplaceAll(dbWith(""), "app: db", "app: former"), "is not finished", "down until the next apply"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", annotatedMap("settings", "", "one")+test.former)
			s.component.OnNotReady = component.NotReadyRollsBack
			s.component.Defaults.Update = component.UpdateRecreateIfImmutable
			s.mustApply()
			s.write(annotatedMap("settings", "", "two") + lingering)
			approved := s.mustPlan().Preview.Planned.Objects
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			go func() {
				defer cancel()
				s.eventuallyQuiet(func() bool { return len(s.pods("db")) > 0 && s.field("Pod/db-0", "status.phase") == "Running" })
			}()
			_, err := s.execute(ctx, approved)
			s.wantError(err, test.title, test.says)
			s.wantOmits(full(err), "timeouts block", "rollback was interrupted: The run")
			s.compare("one", s.field("ConfigMap/settings", "data.k"))
			s.compare([]string{"foregroundDeletion"}, s.mustLive(dbSet).GetFinalizers())
		})
	}
}
