package wait

import (
	"cmp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichProgressDeadlineEndsTheWait(t *testing.T) {
	const (
		missed = "{metadata: {generation: 1}, status: {observedGeneration: 1, " +
			"conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded, lastUpdateTime: '2026-01-01T00:00:00Z'}]}}"
		tenMinutes = "spec: {progressDeadlineSeconds: 600}"
		oneMinute  = "spec: {progressDeadlineSeconds: 60}"
	)
	for name, c := range map[string]struct {
		manifest, live, failedWhen string
		hasFailedBefore            bool
		fails, namesField          bool
	}{
		"not Kubernetes' default":           {},
		"not the default for a null":        {manifest: "spec: {progressDeadlineSeconds: null}"},
		"one in the manifest":               {manifest: oneMinute, live: oneMinute, fails: true, namesField: true},
		"the default in the manifest":       {manifest: tenMinutes, fails: true, namesField: true},
		"one that admission has set":        {live: oneMinute, fails: true, namesField: true},
		"the default by failed_when":        {failedWhen: "true", fails: true},
		"none that passed before the write": {manifest: tenMinutes, hasFailedBefore: true},
	} {
		live := []string{missed, cmp.Or(c.live, tenMinutes)}
		change := testchange.Of(decide.Update, web, testchange.Manifest(c.manifest))
		change.Policies.StatusHints.FailedWhen = c.failedWhen
		if c.hasFailedBefore {
			change.Live = testinput.Object(web, live...)
		}

		target, err := offlineWaiter().Target(t.Context(), change, testinput.Object(web, live...))
		if err != nil || target.HasFailed() != c.fails || target.IsReady() {
			t.Errorf("%s: got %+v, %v", name, target.Result, err)
		}
		if advice := strings.Join(ruleLines(target), ""); strings.Contains(advice, "progressDeadlineSeconds") != c.namesField {
			t.Errorf("%s: the advice is %q", name, advice)
		}
		if got := status.Of(target.last, status.Hints{}); got.State != status.Failed {
			t.Errorf("%s: outside of a wait, the Deployment is %s", name, got.State)
		}
	}
}
