package engine_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const busyChild, itsRelease = "Gadget.GROUP/NAMESPACE-own/child", "Gadget.GROUP/NAMESPACE-own/release"

// leaveBusyChild leaves what Flux leaves of its root: a terminating child, whose finalizer has yet to delete a release.
func (r *rig) leaveBusyChild() {
	r.Helper()
	r.apply("kustomize-controller", gadgetWith("name: child, namespace: NAMESPACE-own, finalizers: [finalizers.fluxcd.io]"))
	r.apply("kustomize-controller", gadgetWith("name: release, namespace: NAMESPACE-own"))
	r.remove(busyChild)
}

// whenWaiting gives the story an engine that does something as soon as it waits for the busy child.
func (s *story) whenWaiting(do func()) {
	var once sync.Once
	s.engine = s.newEngine(engine.Options{Settings: session.Options{Progress: func(_ context.Context, said string) {
		if strings.Contains(said, s.place("waiting for the deletion of "+busyChild)) {
			once.Do(do)
		}
	}}}, nil)
}

func TestATeardownWaitsForFinalizersBeforeItRefuses(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	destroy := func(s *story) error { return s.destroy() }
	prune := func(s *story) error {
		s.write(configMap("x"))
		_, err := s.apply()
		return err
	}
	for name, c := range map[string]struct {
		ours, others string
		managed      bool
		remove       func(*story) error
	}{
		"a destroy of the CRD":       {gadgetType, ownNamespace, false, destroy},
		"a prune of the CRD":         {deletable(gadgetType), ownNamespace, false, prune},
		"a destroy of the Namespace": {ownNamespace, gadgetType, false, destroy},
		"a prune of the Namespace":   {deletable(ownNamespace), gadgetType, false, prune},
		"an additional managed type": {"", ownNamespace + gadgetType, true, destroy},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.create(c.others)
			s := r.story("c", c.ours+gadgetOperator+configMap("x"))
			if c.managed {
				s.component.AdditionalManagedTypes = []string{r.place("*.GROUP")}
			}
			s.mustApply()
			r.awaitSchema(gadgetWith("name: probe"))
			r.leaveBusyChild()

			s.component.ReadyTimeout = time.Second
			r.wantError(c.remove(s), "release", "Nothing was deleted", "still terminating", busyChild+" (finalizers.fluxcd.io)")

			s.component.ReadyTimeout = patience
			s.whenWaiting(func() {
				r.compare(nil, r.field("Deployment.apps/operator", "metadata.deletionTimestamp"))
				r.remove(itsRelease)
				r.editAs("gotk-kustomize-controller", busyChild, cleanedUp)
			})
			r.must(c.remove(s))
			r.compare(true, r.live("Deployment.apps/operator") == nil)
		})
	}
}

func TestWhatOutlivesTheFinalizersStillBlocks(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(ownNamespace)
	s := r.story("c", gadgetType+gadgetOperator+configMap("x"))
	s.mustApply()
	r.leaveBusyChild()

	s.write(configMap("x"))
	s.whenWaiting(func() { t.Error("a plan waits") })
	r.wantSays(s.planWarnings(), "release")
	r.wantSays(s.deletionWarnings(), "release")

	ctx, end := context.WithCancelCause(t.Context())
	request := engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: s.planDelete(), Timeout: patience}
	s.whenWaiting(func() { end(context.DeadlineExceeded) })
	_, err := s.runDeletion(ctx, request)
	r.wantError(err, "The operation took too long", "1 custom resource: NAMESPACE-own/release", busyChild)

	s.whenWaiting(func() { r.editAs("gotk-kustomize-controller", busyChild, cleanedUp) })
	for _, when := range []string{"after the wait", "with nothing to wait for"} {
		began := time.Now()
		err = s.destroy()
		r.wantError(err, "1 custom resource: NAMESPACE-own/release", "Nothing was deleted")
		if strings.Contains(full(err), "terminating") || time.Since(began) >= patience {
			t.Errorf("%s, the refusal takes %v:\n%s", when, time.Since(began), full(err))
		}
	}
	r.remove(itsRelease)
	s.mustDestroy()
}
