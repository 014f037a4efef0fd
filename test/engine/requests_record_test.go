package engine_test

import (
	"path"
	"sync"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// This test checks which requests are sent. The first component's request for the identity waits until the second
// component has asked for its record.
func TestARecordIsReadWhileAnotherComponentIdentifiesTheCluster(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	access := r.newEngine(r.options, nil).Access()
	find := func(name string) {
		if _, err := record.Find(t.Context(), access, r.identity(name)); err != nil {
			t.Error(err)
		}
	}
	asksFor := func(name string) func(request) bool {
		return func(q request) bool { return path.Base(q.path) == name }
	}
	var second sync.WaitGroup
	r.wire.clear()
	r.wire.onceBefore(asksFor("kube-system"), func() {
		second.Go(func() { find("second") })
		r.eventually("the second record is requested", func() bool { return len(r.wire.all(asksFor("component.second"))) > 0 })
	})
	find("first")
	second.Wait()
	// The second component has no record, so it confirms the identity.
	r.compare(2, len(r.wire.all(asksFor("kube-system"))))
}
