package engine_test

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Whoever wants to change a component that another run changes is refused, and
// what a run that is gone has left is taken over.
func TestOneWriter(t *testing.T) {
	testneed.In(t, testneed.Races)
	t.Parallel()
	r := newRig(t)
	leaseOf := func(holder string, renewed time.Time) {
		at := renewed.UTC().Format("2006-01-02T15:04:05.000000Z")
		r.create(`{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: component.c}, spec: {holderIdentity: "` + holder +
			`", leaseDurationSeconds: 15, acquireTime: "` + at + `", renewTime: "` + at + `"}}`)
	}
	s := r.story("c", unreadyPod+laterMap)
	s.component.IgnoreFields = mendedByHand

	t.Run("a run that goes on", func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		first := *s
		ended := make(chan error)
		go func() {
			plan, err := first.engine.Plan(ctx, first.component, nil, plan.Options{Apply: true})
			if err == nil {
				_, err = first.runApply(ctx, plan, nil)
			}
			ended <- err
		}()
		r.eventually("the first run waits", func() bool { return r.live("Pod/p") != nil })
		second := *s
		second.engine = r.newEngine(engine.Options{}, nil)
		_, err := second.apply()
		r.wantError(err, "Another run is changing the component", "component NAMESPACE/c has been locked by "+record.Holder(),
			"When the other run has finished, run the same command again")
		cancel()
		if err := <-ended; err == nil {
			t.Error("the first run ended well")
		}
		if r.live("Lease.coordination.k8s.io/component.c") != nil {
			t.Error("the Lease stays")
		}
		if second.prior != nil {
			t.Error("the second run has left something")
		}
	})
	r.edit("Pod/p", `{"metadata":{"annotations":{"cluster.test/fail":null}}}`)
	s.prior = nil
	for name, holder := range map[string]string{
		"a process of this host that is gone": record.Hostname() + record.ProcessInfix + "999999999" + record.RunInfix +
			record.ProcessSpace() + "-1",
		"another host that is gone": "other, process 7, run 4026531836-1",
	} {
		t.Run(name, func(*testing.T) {
			s.write(unreadyPod + laterMap + "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: another}, data: {k: '" + name + "'}}")
			leaseOf(holder, time.Now())
			s.mustApply()
		})
	}
	t.Run("a deletion waits, too", func(t *testing.T) {
		leaseOf("other, process 7, run 4026531836-1", time.Now())
		s.mustDestroy()
		if r.live("Lease.coordination.k8s.io/component.c") != nil {
			t.Error("the Lease stays")
		}
	})
}

// A run whose Lease somebody else took stops.
func TestLostLease(t *testing.T) {
	testneed.In(t, testneed.Races)
	t.Parallel()
	r := newRig(t)
	s := r.story("c", unreadyPod+laterMap)
	ended := make(chan error)
	go func() {
		_, err := s.apply()
		ended <- err
	}()
	r.eventually("it waits", func() bool { return r.live("Pod/p") != nil })
	r.edit("Lease.coordination.k8s.io/component.c", `{"spec":{"holderIdentity":"somebody else"}}`)
	r.wantError(<-ended, "Another run is changing the component", "another run has taken over the component")
	if r.live("ConfigMap/later") != nil {
		t.Error("it went on")
	}
	if lease := r.live("Lease.coordination.k8s.io/component.c"); lease == nil {
		t.Error("the Lease of the other run is gone")
	}
}

func TestALeaseThatSomebodyHasMadeByHandIsTakenOver(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", configMap("x"))
	s.create("{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: component.c}, spec: {holderIdentity: maintenance}}")
	s.mustApply()
	s.compare(true, s.live("Lease.coordination.k8s.io/component.c") == nil)
}

func TestARenewedLeaseSaysSinceWhenItIsHeld(t *testing.T) {
	t.Parallel()
	const id = "Lease.coordination.k8s.io/component.c"
	r := newRig(t)
	_, lease, err := record.NewLease(r.engine.Access(), r.identity("c")).Hold(t.Context())
	r.must(err)
	defer lease.Release(t.Context())

	acquired := r.field(id, "spec.acquireTime")
	renewed := r.field(id, "spec.renewTime")
	r.eventually("the Lease is renewed", func() bool { return r.field(id, "spec.renewTime") != renewed })
	r.compare(acquired, r.field(id, "spec.acquireTime"))
}

// Terraform applies an empty plan if only an argument such as ready_timeout has changed.
func TestAnEmptyPlanTakesTheLeaseOnlyForAWrite(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", annotatedMap("x", "", "old"))
	s.mustApply()
	takesLease := func(q request) bool { return q.method == http.MethodPost && strings.HasSuffix(q.path, "/leases") }

	s.wire.clear()
	s.mustApply()
	s.compare(0, len(s.wire.all(takesLease)))

	s.edit("ConfigMap/x", `{"data": {"k": "by-hand"}}`)
	s.write(annotatedMap("x", "", "by-hand"))
	s.unannounced = []string{s.place("ConfigMap/NAMESPACE/x")} // The value becomes ours.
	s.wantNothingToDo()
	s.mustApply()
	s.compare(1, len(s.wire.all(takesLease)))
}
