package engine_test

import (
	"sync/atomic"
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

// beforeTheWait does something between the write of an object and the list with which the wait for it begins.
func (r *rig) beforeTheWait(resource, name string, do func()) {
	var written atomic.Bool
	r.wire.onceBefore(func(q request) bool {
		if writesTo(resource + "/" + name)(q) {
			written.Store(true)
		}
		return written.Load() && listOf(resource)(q)
	}, do)
}

func TestAWaitFindsAnObjectThatHasLostItsLabelBeforeTheWatch(t *testing.T) {
	t.Parallel()
	withEachOverwrite(t, func(r *rig, overwrite func(string)) {
		s := r.story("c", slowMap)
		s.component.ReadyWhen = map[string]string{"ConfigMap/*/slow": "object.data.k == 'ready'"}
		r.beforeTheWait("configmaps", "slow", func() {
			overwrite("ConfigMap/slow")
			r.editAs("controller", "ConfigMap/slow", `{"data": {"k": "ready"}}`)
		})
		s.mustApply()
		r.compare("ready", r.field("ConfigMap/slow", "data.k"))
	})
}

func TestAWaitRecreatesAnObjectThatWasDeletedBeforeTheWatch(t *testing.T) {
	t.Parallel()
	const id = "Deployment.apps/web"
	r := newRig(t)
	s := r.story("c", pods("web", 1))
	var deleted types.UID
	r.beforeTheWait("deployments", "web", func() {
		deleted = r.mustLive(id).GetUID()
		r.remove(id)
	})
	s.mustApply()
	if now := r.mustLive(id).GetUID(); deleted == "" || now == deleted {
		t.Errorf("the Deployment has the UID %s, and had %q", now, deleted)
	}
	s.wantNothingToDo()
}
