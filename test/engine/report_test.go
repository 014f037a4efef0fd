package engine_test

import (
	"context"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A log that follows an apply reads like a report.
func TestProgress(t *testing.T) {
	testneed.In(t, testneed.Races)
	t.Parallel()
	r := newRig(t)
	var lines []string
	s := r.story("c", unreadyPod+laterMap)
	s.component.IgnoreFields = mendedByHand
	s.engine = r.newEngine(engine.Options{Settings: session.Options{Progress: func(_ context.Context, line string) {
		line = strings.ReplaceAll(line, r.namespace, "NAMESPACE")
		lines = append(lines, elapsedTimes.ReplaceAllString(line, "SECONDS"))
	}}}, nil)
	r.edited("Pod/p", `{"metadata":{"annotations":{"cluster.test/fail":null}}}`)
	s.mustApply()
	s.write(unreadyPod)
	s.mustApply()
	s.mustDestroy()
	r.compare([]string{
		"component NAMESPACE/c: wave 1 of 2: 1 object: 1 to create",
		"component NAMESPACE/c: wave 1 of 2: ready after SECONDS",
		"component NAMESPACE/c: wave 2 of 2: 1 object: 1 to create",
		"component NAMESPACE/c: wave 2 of 2: ready after SECONDS",
		"component NAMESPACE/c: Ready, revision 1, 2 objects, SECONDS",
		"component NAMESPACE/c: wave 1 of 1: 1 object: 1 unchanged",
		"component NAMESPACE/c: wave 1 of 1: ready after SECONDS",
		"component NAMESPACE/c: deleting 1: ConfigMap/NAMESPACE/later",
		"component NAMESPACE/c: Ready, revision 2, 1 object, SECONDS",
		"component NAMESPACE/c: deleting 1: Pod/NAMESPACE/p",
	}, lines)
}

// edited changes an object as soon as it is there.
func (r *rig) edited(id, patch string) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		r.eventually(id+" is there", func() bool { return r.live(id) != nil })
		r.edit(id, patch)
	}()
	r.Cleanup(func() { <-done })
}
