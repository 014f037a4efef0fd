package wait

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhosePodsAWaitDoesNotEvenRead(t *testing.T) {
	for name, c := range map[string]struct {
		change   *decide.Change
		lastRead time.Time
	}{
		"those of somebody else's StatefulSet":   {change: testchange.Of(decide.Await, db, testchange.Live(blocked))},
		"those that it has just read":            {testchange.Of(decide.Update, db, testchange.Live(blocked)), time.Now().Add(time.Hour)},
		"those of a look-alike of a StatefulSet": {change: testchange.Of(decide.Update, database, testchange.Live(blocked))},
	} {
		target := targetOf(c.change)
		target.stuckPods.lastRead = c.lastRead
		offlineWaiter().replaceStuck(t.Context(), target)
		if !target.stuckPods.lastRead.Equal(c.lastRead) {
			t.Errorf("%s: the pods were read", name)
		}
	}
}

func TestWhatACancelledRollbackDoesNotWaitFor(t *testing.T) {
	unobserved := testchange.Live("metadata: {generation: 2}")
	ready := targetOf(testchange.Of(decide.Update, db, unobserved))
	ready.Result.State = status.Ready
	for name, target := range map[string]*Target{
		"a ready StatefulSet":                    ready,
		"a Deployment, which recovers by itself": targetOf(testchange.Of(decide.Update, web, unobserved)),
	} {
		offlineWaiter().DeleteStuckPods(t.Context(), []*Target{target})
		if got := target.StuckLines(); got != nil {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhenACancelledRollbackAdvisesToDeleteAPod(t *testing.T) {
	for name, c := range map[string]struct {
		live  string
		stuck stuckPods
		want  bool
	}{
		"the status shows a stuck pod":           {live: blocked, want: true},
		"the status is from before the rollback": {live: "metadata: {generation: 2}", want: true},
		"the status rules out a stuck pod":       {live: "status: {replicas: 1, updatedReplicas: 1}"},
		"the provider has deleted the pod":       {live: blocked, stuck: stuckPods{deleted: []string{"db-0"}}},
		"the advice already names the exact pod": {live: blocked, stuck: stuckPods{advice: []string{"db-0"}}},
	} {
		target := targetOf(testchange.Of(decide.Update, db, testchange.Live(c.live)))
		target.stuckPods = c.stuck
		target.adviseIfBlocked()
		if got := strings.Join(target.StuckLines(), "\n"); strings.Contains(got, "kubectl delete pod NAME") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhenTheUserHasToDeleteAStuckPod(t *testing.T) {
	for name, c := range map[string]struct {
		err, interruption error
		want, forbidden   bool
	}{
		"the provider lacks the permission": {err: testinput.ErrForbidden, want: true, forbidden: true},
		"a webhook denies the deletion":     {err: testinput.ErrDenied, want: true},
		"the pod is gone":                   {err: testinput.ErrGone},
		"the pod has become ready":          {err: testinput.ErrConflict},
		"the wait has just ended":           {err: context.DeadlineExceeded, interruption: context.DeadlineExceeded},
	} {
		if got := isUpToUser(testinput.Context(t, c.interruption), c.err); got != c.want || isForbidden(c.err) != c.forbidden {
			t.Errorf("%s: got %t, and forbidden is %t", name, got, isForbidden(c.err))
		}
	}
}
