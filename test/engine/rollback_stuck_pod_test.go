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
