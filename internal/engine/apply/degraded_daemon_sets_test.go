package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// One of the two nodes of a DaemonSet is dead.
func TestWhenAnApplyDoesNotWaitForADaemonSet(t *testing.T) {
	const agent = "DaemonSet.apps/shop/agent"
	degraded := testchange.Live(
		"spec: {template: {spec: {volumes: [{name: v, configMap: {name: settings}}]}}}",
		"{metadata: {generation: 1}, status: {observedGeneration: 1, desiredNumberScheduled: 2, currentNumberScheduled: 2}}",
		"status: {updatedNumberScheduled: 2, numberAvailable: 1, numberReady: 1}",
		testinput.Annotation(object.AnnotationPrefix+"/digest", "applied"),
	)
	ready := testchange.Recorded(record.Item{Phase: record.ItemReady})
	unchanged := testchange.Of(decide.Keep, agent, degraded, ready)
	scheduled := func(phase record.ItemPhase, hash, digest string) *decide.Change {
		return testchange.Of(decide.Update, agent, degraded, testchange.Recorded(record.Item{Phase: phase, Live: hash, Digest: digest}))
	}

	for name, c := range map[string]struct {
		daemonSet, other *decide.Change
		rec              *record.Record
		want             bool
	}{
		"it is unchanged":               {daemonSet: unchanged, want: true},
		"it gets only a label":          {daemonSet: testchange.Of(decide.Update, agent, degraded, ready), want: true},
		"it is adopted":                 {daemonSet: testchange.Of(decide.Adopt, agent, degraded, ready)},
		"it is a hook":                  {daemonSet: testchange.Of(decide.Keep, agent, degraded, ready, testchange.Hook)},
		"the record lacks it":           {daemonSet: testchange.Of(decide.Update, agent, degraded)},
		"it has never been ready":       {daemonSet: scheduled(record.Updating, "hash", "applied")},
		"a failed hook came before it":  {daemonSet: scheduled(record.Scheduled, "hash", "applied"), want: true},
		"it was unready before that":    {daemonSet: scheduled(record.Scheduled, "", "applied")},
		"a killed apply has written it": {daemonSet: scheduled(record.Scheduled, "hash", "former")},

		"the apply takes over a Helm release": {daemonSet: unchanged, rec: &record.Record{Release: &record.Release{}}},
		"the last apply has not waited":       {daemonSet: unchanged, rec: &record.Record{Reason: component.StatusApplied}},

		"its ConfigMap changes":        {daemonSet: unchanged, other: testchange.Of(decide.Update, settings)},
		"a hook writes its ConfigMap":  {daemonSet: unchanged, other: testchange.Of(decide.Keep, settings, testchange.Rerun)},
		"its ConfigMap is unchanged":   {daemonSet: unchanged, other: testchange.Of(decide.Keep, settings), want: true},
		"others provide its ConfigMap": {daemonSet: unchanged, other: testchange.Of(decide.Await, settings), want: true},
	} {
		p := updateOf(c.daemonSet)
		if c.other != nil {
			p = updateOf(c.daemonSet, c.other)
		}
		if c.rec != nil {
			p.Preview.Baseline.Record = c.rec
		}

		target, err := offlineRunner(p).rollout.targetOrReady(t.Context(), c.daemonSet, c.daemonSet.Live)
		if got := target == nil; got != c.want || err != nil {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}

func TestWhatWasNotReadyBefore(t *testing.T) {
	const agent = "DaemonSet.apps/shop/agent"
	ready := testchange.Recorded(record.Item{Phase: record.ItemReady})
	withoutRecord := updateOf(testchange.Of(decide.Update, agent, ready))
	withoutRecord.Preview.Baseline.Record = nil
	for name, p := range map[string]*plan.Plan{
		"a DaemonSet that somebody has deleted": updateOf(testchange.Of(decide.Create, agent, ready)),
		"one whose record is lost":              withoutRecord,
		"a Deployment, whose pods can move":     updateOf(testchange.Of(decide.Keep, web, ready)),
	} {
		var degraded degradedDaemonSets
		degraded.usePlan(session.New(session.Options{}), p)
		if len(degraded.readyBefore) > 0 {
			t.Errorf("%s: got %v", name, degraded.readyBefore)
		}
	}

	var inDeletion *degradedDaemonSets
	if inDeletion.tolerate(unreadyTarget(testchange.Of(decide.Update, agent), status.InProgress)) {
		t.Error("a delete hook is tolerated")
	}
}
