package engine_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// createGadget creates a gadget of somebody else, with finalizers and owners in YAML.
func (r *rig) createGadget(name, finalizers string, owners ...string) {
	r.Helper()
	for i, owner := range owners {
		owners[i] = fmt.Sprintf("{apiVersion: GROUP/v1, kind: Gadget, name: %s, uid: %s}", owner, r.mustLive("Gadget.GROUP/"+owner).GetUID())
	}
	r.create(fmt.Sprintf("{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: %s, finalizers: [%s], ownerReferences: [%s]}}",
		name, finalizers, strings.Join(owners, ", ")))
}

// destroyUntil repeats a failing destroy until its error says something. On a busy machine, a short timeout can end
// an earlier step.
func (s *story) destroyUntil(says string) (err error) {
	s.Helper()
	s.eventually("the error says "+says, func() bool {
		err = s.destroy()
		s.wantError(err)
		s.Log(full(err))
		return strings.Contains(full(err), s.place(says))
	})
	return err
}

func TestADeletionWaitsForWhatACustomResourceOwned(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(gadgetType)
	r.createGadget("other", "")
	s := r.story("c", "{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: pool}}")
	s.mustApply()
	r.createGadget("machine", "example.com/shutdown", "pool")
	r.createGadget("shared", "", "pool", "other")

	s.component.ReadyTimeout = time.Second
	var err error
	for range 2 {
		err = s.destroyUntil("deletion of Gadget.GROUP/NAMESPACE/machine (example.com/shutdown).")
		r.wantError(err, "still terminating", "kubectl patch gadget.GROUP/machine -n NAMESPACE")
		// The garbage collector learns of new types only from time to time.
		r.remove("Gadget.GROUP/machine")
	}
	r.runAdvised(full(err))
	s.component.ReadyTimeout = patience
	s.mustDestroy()
	r.mustLive("Gadget.GROUP/shared")
}

// A pipeline sends its second signal long before the machine has shut down.
func TestACancelledRollbackDoesNotAwaitWhatACustomResourceOwned(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(gadgetType)
	r.createGadget("other", "")
	s := r.story("c", annotatedMap("settings", "", "one"))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()

	s.write(annotatedMap("settings", "", "two") + "\n---\n{apiVersion: GROUP/v1, kind: Gadget, metadata: {name: pool}}" + failingJob)
	approved := s.mustPlan().Preview.Planned.Objects
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.wire.onceBefore(writesTo("jobs/fails"), func() {
		r.createGadget("machine", "example.com/shutdown", "pool")
		cancel()
	})
	_, err := s.execute(ctx, approved)
	s.wantError(err, "was rolled back", "the cancelled run has not finished its deletion")
	s.compare("one", s.field("ConfigMap/settings", "data.k"))

	// The next run still waits. The garbage collector may not know the new type yet, so the story does its work.
	r.remove("Gadget.GROUP/machine")
	s.component.ReadyTimeout = time.Second
	s.runAdvised(full(s.destroyUntil("deletion of Gadget.GROUP/NAMESPACE/machine")))
}

func TestADeletionWaitsForTerminatingInstancesOfManagedTypes(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(gadgetType)
	r.createGadget("machine", "example.com/shutdown")
	s := r.story("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: operator}}")
	s.component.AdditionalManagedTypes = []string{r.place("*.GROUP")}
	s.mustApply()
	r.remove("Gadget.GROUP/machine")

	s.component.ReadyTimeout = time.Second
	r.wantError(s.destroy(), "still terminating", "Gadget.GROUP/NAMESPACE/machine (example.com/shutdown)")
	r.mustLive("ConfigMap/operator")
	r.editAs("operator", "Gadget.GROUP/machine", `{"metadata": {"finalizers": null}}`)
	s.component.ReadyTimeout = patience
	s.mustDestroy()
}
