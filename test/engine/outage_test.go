package engine_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// The API server goes away in the middle and comes back, or another one is there.
func TestOutage(t *testing.T) {
	t.Parallel()
	t.Run("of some seconds", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		g := r.newGate()
		s := r.story("c", unreadyPod+laterMap)
		s.component.IgnoreFields = mendedByHand
		s.engine = g.engine(r)
		s.engine.Access().Outage = patience
		ended := make(chan error)
		go func() {
			_, err := s.apply()
			ended <- err
		}()
		r.eventually("it waits", func() bool { return r.live("Pod/p") != nil })
		g.close(true)
		r.edit("Pod/p", `{"metadata":{"annotations":{"cluster.test/fail":null}}}`)
		r.eventually("requests fail", func() bool { return g.refused() > 5 })
		g.close(false)
		if err := <-ended; err != nil {
			t.Fatal(full(err))
		}
		s.wantNothingToDo()
	})
	t.Run("during a deletion", func(t *testing.T) {
		t.Parallel()
		r, g, s := behindGate(t)
		s.mustApply()
		s.engine.Access().Outage = patience
		g.closeAfter(func(line string) bool {
			return strings.HasPrefix(line, "DELETE") && strings.Contains(line, "configmaps/")
		})
		ended := make(chan error)
		go func() { ended <- s.destroy() }()
		r.eventually("requests fail", func() bool { return g.refused() > 5 })
		g.close(false)
		if err := <-ended; err != nil {
			t.Fatal(full(err))
		}
		if r.live("ConfigMap/one") != nil || r.live("ConfigMap/two") != nil || r.live("Secret/component.c") != nil {
			t.Error("something is left")
		}
	})
	t.Run("for longer than one waits", func(t *testing.T) {
		t.Parallel()
		r, g, s := behindGate(t)
		g.closeAfter(func(line string) bool {
			return strings.Contains(line, "configmaps/one") && strings.HasPrefix(line, "PATCH") && !strings.Contains(line, "dryRun")
		})
		_, err := s.apply()
		r.wantError(err, "The cluster cannot be reached", "The changes made so far remain. Run the same command again")
		g.close(false)
		s.prior = nil
		s.mustApply()
	})
	t.Run("and then another cluster", func(t *testing.T) {
		t.Parallel()
		r, g, s := behindGate(t)
		s.mustApply()
		other := &rig{T: t, wire: &wire{}, namespace: r.namespace, kubeconfig: testcluster.Start(t)}
		g.leadTo(r, other.config())
		// A process that runs through it gets errors, and changes nothing.
		s.write(strings.ReplaceAll(twoMaps, `k: "1"`, `k: "2"`))
		if _, err := s.execute(t.Context(), nil); err == nil {
			t.Error("the other cluster was taken for the first one")
		}
		// The next one sees that it is another one.
		s.engine = g.engine(r)
		found, err := s.engine.Refresh(t.Context(), s.identity(), *s.prior)
		if err != nil || found.Gone || len(found.Objects) != 2 {
			t.Errorf("a refresh gives %+v, %v", found, err)
		}
		_, err = s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{})
		r.wantError(err, "The provider points to a different cluster")
		g.leadTo(r, r.config())
		s.engine = g.engine(r)
		s.mustApply()
	})
}

// behindGate is a story with two ConfigMaps that reaches the cluster through a gate.
func behindGate(t *testing.T) (*rig, *faultyGate, *story) {
	t.Helper()
	r := newRig(t)
	g := r.newGate()
	s := r.story("c", twoMaps)
	s.engine = g.engine(r)
	return r, g, s
}

// Credentials that are refused once are renewed by the transport (client-go,
// "exec credential plugins"): the request is repeated.
func TestRefusedOnce(t *testing.T) {
	t.Parallel()
	_, g, s := behindGate(t)
	g.arm(20, errorAnswer("401", 401, "Unauthorized"))
	s.mustApply()
	if g.hits() == "" {
		t.Error("there was no such request")
	}
}

func TestTheServerIsUnreachableAtPlan(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps)
	s.engine = r.newEngine(engine.Options{}, func(config *rest.Config) { config.Host = "https://127.0.0.1:1" })
	start := time.Now()
	_, err := s.plan()
	r.wantError(err, "The cluster cannot be reached", "connection refused", "Nothing was changed")
	if took := time.Since(start); took > 10*time.Second {
		t.Errorf("it took %v to say so", took)
	}
}

// The storage class says whether the apply has to wait for the PVC.
func TestAnOutageRightAfterTheWriteOfAClaim(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	g := r.newGate()
	s := r.story("c", claimOfClass(r.growingClass(false), "1Gi"))
	s.engine = g.engine(r)
	s.engine.Access().Outage = patience
	var hasClosed atomic.Bool
	g.closeAfter(func(line string) bool {
		isWrite := !strings.HasPrefix(line, "GET") && !strings.Contains(line, "dryRun")
		return isWrite && strings.Contains(line, "persistentvolumeclaims") && !hasClosed.Swap(true)
	})

	ended := make(chan error, 1)
	go func() {
		_, err := s.apply()
		ended <- err
	}()
	g.reopenOnceAwaited(r, ended)
	r.must(<-ended)
	r.compare(true, hasClosed.Load())
	s.wantNothingToDo()
}

func TestAnActionOutlastsAnOutage(t *testing.T) {
	t.Parallel()
	r, g, s := behindGate(t)
	s.mustApply()
	e := g.engine(r)
	e.Access().Outage = patience
	operator, err := e.Operator(t.Context(), engine.Operation{Component: s.identity()})
	r.must(err)
	operator.Timeout, operator.Say = patience, func(string) {}

	g.close(true)
	ended := make(chan error, 1)
	go func() { ended <- operator.Await(t.Context()) }()
	g.reopenOnceAwaited(r, ended)
	r.must(<-ended)
}

// reopenOnceAwaited ends an outage when the brief retries of a read are used up, and it asks whether the server is back.
func (g *faultyGate) reopenOnceAwaited(r *rig, ended chan error) {
	r.Helper()
	r.eventually("a read waits for the server", func() bool {
		asksForServer := func(line string) bool { return strings.HasSuffix(line, "/kube-system") }
		refused := g.refused()
		requests := g.requests()
		return len(ended) > 0 || slices.ContainsFunc(requests[len(requests)-refused:], asksForServer)
	})
	g.close(false)
}
