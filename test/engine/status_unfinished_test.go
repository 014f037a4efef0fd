package engine_test

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
)

func TestAnObjectThatAFailedApplyHasNotAdoptedYetIsNotMissing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(slowMap)
	s := r.story("c", annotatedMap("slow", "terraform-provider-component/apply-order: '10'", "v")+failingJob)
	_, err := s.apply()
	r.wantError(err, "Job.batch/NAMESPACE/fails")

	report, err := s.engine.Report(t.Context(), s.identity(), 0)
	r.must(err)
	states := map[string]string{}
	for _, about := range report.Objects {
		states[about.Item.ID.Name] = about.State
	}
	r.compare(map[string]string{"fails": "Failed", "slow": "Ready"}, states)
}

func TestAWatchFindsATypeThatTheApplyInstallsLater(t *testing.T) {
	t.Parallel()
	const later = "terraform-provider-component/apply-order: '10'"
	r := newRig(t)
	definition := strings.Replace(schemalessType("Gauge", "GROUP"), "metadata: {", "metadata: {annotations: {"+later+"}, ", 1)
	s := r.story("c", gated(definition+"\n---\n{apiVersion: GROUP/v1, kind: Gauge, metadata: {name: x, annotations: {"+later+"}}}", 1))

	// The apply goes on as soon as the watch has made its first snapshot, without the type.
	var watching sync.WaitGroup
	var last *follow.Snapshot
	var watchErr error
	plugin := r.newEngine(r.options, nil).Access()
	r.duringWait("1", func() {
		rec, err := follow.Load(t.Context(), plugin, s.identity())
		r.must(err)
		looked := make(chan struct{})
		goOn := sync.OnceFunc(func() { close(looked) })
		watching.Go(func() {
			defer goOn()
			// At a timeout of its own, the watch would read everything again, and so hide that it has missed the type.
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			last, watchErr = follow.Watch(ctx, plugin, rec, 0, follow.Observer{Changed: func(*follow.Snapshot) { goOn() }})
		})
		<-looked
	})
	s.mustApply()
	watching.Wait()

	r.must(watchErr)
	r.compare(follow.Ready, last.Result)
}
