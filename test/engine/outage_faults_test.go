package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// fortyObjects are the manifests of four waves of ten objects. Two waves have
// something to wait for.
func fortyObjects() string {
	var out strings.Builder
	for wave := range 4 {
		order := fmt.Sprintf("terraform-provider-component/apply-order: %q", fmt.Sprint(wave))
		for i := range 10 {
			name := fmt.Sprintf("w%d-%d", wave, i)
			switch {
			case i == 0 && wave%2 == 0:
				fmt.Fprintf(&out,
					`{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s, annotations: {%s}}, spec: {selector: {matchLabels: {app: %[1]s}},
  template: {metadata: {labels: {app: %[1]s}}, spec: {containers: [{name: app, image: app}]}}}}`, name, order)
			case i == 0:
				fmt.Fprintf(&out,
					`{apiVersion: batch/v1, kind: Job, metadata: {name: %s, annotations: {%s}}, `+
						`spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}`, name, order)
			case i == 1:
				fmt.Fprintf(&out,
					"{apiVersion: v1, kind: Service, metadata: {name: %s, annotations: {%s}}, "+
						"spec: {selector: {app: x}, ports: [{port: 80}]}}", name, order)
			case i == 2:
				fmt.Fprintf(&out, "{apiVersion: v1, kind: Secret, metadata: {name: %s, annotations: {%s}}, stringData: {k: v}}", name, order)
			case i == 3:
				fmt.Fprintf(&out, "{apiVersion: v1, kind: ServiceAccount, metadata: {name: %s, annotations: {%s}}}", name, order)
			default:
				fmt.Fprintf(&out, "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, annotations: {%s}}, data: {k: v}}", name, order)
			}
			out.WriteString("\n---\n")
		}
	}
	return out.String()
}

// faultCounts are the figures of a fault suite, by fault.
type faultCounts struct {
	sync.Mutex
	straight, resumed, unhit map[string]int
}

func (c *faultCounts) add(to map[string]int, f disturbance) {
	c.Lock()
	defer c.Unlock()
	to[f.name]++
}

// Whatever single request fails, and however: the component ends Ready, or fails
// with a text that says why and is resumed; nothing is lost, nothing doubled.
func TestOneFault(t *testing.T) {
	t.Parallel()
	requests := requestsOfAnApply(t)
	if len(requests) < 100 {
		t.Fatalf("an apply makes %d requests: are there others?\n%s", len(requests), strings.Join(requests, "\n"))
	}
	type run struct {
		at    int
		fault disturbance
	}
	var runs []run
	for kind, f := range faults {
		for at := 1; at <= len(requests); at++ {
			// The sample takes another request for each kind, and few of the slow ones.
			step := 48
			if f.name == slowAnswer.name {
				step = 60
			}
			// The last ones come when all objects are ready, and the record is to say so.
			isLast := at > len(requests)-3 && f.name != slowAnswer.name
			if testneed.IsLong() || at%step == kind*7+1 || isLast {
				runs = append(runs, run{at, f})
			}
		}
	}
	// Those that only wait go first, and beside the others.
	slices.SortStableFunc(runs, func(a, b run) int { return strings.Compare(b.fault.name, a.fault.name) })
	queue := make(chan run)
	counts := &faultCounts{straight: map[string]int{}, resumed: map[string]int{}, unhit: map[string]int{}}
	var workers sync.WaitGroup
	for range 12 {
		r := newRig(t)
		workers.Go(func() {
			g := r.newGate()
			for next := range queue {
				r.oneFault(g, next.at, next.fault, counts)
			}
		})
	}
	for _, next := range runs {
		queue <- next
	}
	close(queue)
	workers.Wait()
	for _, f := range faults {
		t.Logf("%-22s %4d runs ended Ready, %4d failed and were resumed, %4d met no such request",
			f.name, counts.straight[f.name], counts.resumed[f.name], counts.unhit[f.name])
	}
	t.Logf("an apply of 40 objects makes %d requests; %d runs", len(requests), len(runs))
}

// requestsOfAnApply are the requests of a run without a fault.
func requestsOfAnApply(t *testing.T) []string {
	t.Helper()
	r := newRig(t)
	g := r.newGate()
	g.arm(0, disturbance{})
	if result := r.firstApply(g); result.err != nil {
		t.Fatal(result.err)
	}
	return g.requests()
}

// outcome is that of a first apply.
type outcome struct {
	story   *story
	started bool
	err     error
}

// firstApply plans and applies the forty objects with an engine of its own, as
// terraform apply does with a process of its own.
func (r *rig) firstApply(g *faultyGate) outcome {
	s := r.story("app", fortyObjects())
	s.engine = g.engine(r)
	plan, err := s.engine.Plan(s.Context(), s.component, nil, plan.Options{})
	if err != nil {
		return outcome{story: s, err: err}
	}
	result, err := s.execute(s.Context(), plan.Preview.Planned.Objects)
	return outcome{story: s, started: result.Started, err: err}
}

// oneFault lets one request of an apply fail, and checks what comes of it.
func (r *rig) oneFault(g *faultyGate, at int, f disturbance, counts *faultCounts) {
	g.arm(at, f)
	first := r.firstApply(g)
	hit := g.hits()
	fails := func(format string, args ...any) {
		r.Errorf("%s, request %d, %s: %s", f.name, at, hit, fmt.Sprintf(format, args...))
	}
	g.arm(0, disturbance{})
	s := first.story
	switch {
	case first.err == nil && hit == "":
		counts.add(counts.unhit, f)
	case first.err == nil:
		counts.add(counts.straight, f)
	default:
		if problem := unreadable(first.err, f); problem != "" {
			fails("%s:\n%s", problem, full(first.err))
		}
		// Terraform calls Create again: the failed one is tainted, or left no state.
		s.engine, s.prior = g.engine(r), nil
		if _, err := s.apply(); err != nil {
			fails("the next apply does not resume: %s\nthe first error was: %s", full(err), full(first.err))
			r.abandon(s)
			return
		}
		counts.add(counts.resumed, f)
	}
	if problem := s.isWhole(); problem != "" {
		fails("%s", problem)
	}
	if err := s.destroy(); err != nil {
		fails("destroying: %s", full(err))
		r.abandon(s)
	}
}

// unreadable says what a text lacks that tells of a fault.
func unreadable(err error, f disturbance) string {
	for _, problem := range object.Problems(err) {
		var ofObject *fault.ObjectError
		var ofComponent *fault.ComponentError
		if !errors.As(problem, &ofObject) && !errors.As(problem, &ofComponent) {
			return fmt.Sprintf("the error is no text for a user (%T)", problem)
		}
	}
	text := full(err)
	// Texts about Secrets are not passed on, and clients of discovery leave them out.
	said := strings.Contains(text, "an injected fault") || strings.Contains(text, "the server's message is omitted") ||
		strings.Contains(text, "an error on the server")
	if !f.resets && !said {
		return "the error does not say what the server said"
	}
	if f.resets && !strings.Contains(text, "connection reset") && !strings.Contains(text, "EOF") {
		return "the error does not say that the connection was lost"
	}
	return ""
}

// isWhole says what is wrong with a component that should be complete.
func (s *story) isWhole() string {
	found, err := s.engine.Refresh(s.Context(), s.identity(), *s.prior)
	if err != nil {
		return full(err)
	}
	s.prior = &record.Prior{State: found.State, Private: stored(s.T, found.Private)}
	plan, err := s.engine.Plan(s.Context(), s.component, s.prior, plan.Options{})
	switch {
	case err != nil:
		return full(err)
	case !plan.NothingToDo:
		return fmt.Sprintf("the plan is not empty: status %s, %s", s.prior.Status, plan.Preview.Planned.Summary)
	case len(found.Objects) != 40 || len(plan.Preview.Baseline.Record.Inventory) != 40:
		return fmt.Sprintf("there are %d objects, and %d in the inventory", len(found.Objects), len(plan.Preview.Baseline.Record.Inventory))
	case found.Revision != 1:
		return fmt.Sprintf("it is revision %d", found.Revision)
	}
	live, err := observe.ListOwned(s.Context(), s.engine.Access(), plan.Preview.Baseline.Owner, plan.Preview.Baseline.Record.Inventory)
	if err != nil || len(live) != 40 {
		return fmt.Sprintf("%d objects carry our label: %v", len(live), err)
	}
	for _, obj := range live {
		if obj.GetGeneration() > 1 {
			return fmt.Sprintf("%s was written again", object.IDOf(obj))
		}
	}
	sets, err := s.others.Dynamic().Resource(appsv1.SchemeGroupVersion.WithResource("replicasets")).Namespace(s.namespace).List(
		s.Context(), metav1.ListOptions{})
	if err != nil || len(sets.Items) != 2 {
		return fmt.Sprintf("there are %d ReplicaSets of 2 Deployments: %v", len(sets.Items), err)
	}
	return ""
}

// abandon goes on in another namespace, since this one has something left.
func (r *rig) abandon(s *story) {
	ctx := context.WithoutCancel(r.Context())
	next := newRig(r.T)
	_ = s.others.Dynamic().Resource(cluster.NamespaceType.Resource).Delete(ctx, r.namespace, metav1.DeleteOptions{})
	r.namespace = next.namespace
}

// An apply that runs out of time says that the API server has let it wait.
func TestThrottledUntilTheTimeIsOver(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		manifests, kind, title string
		limit, readyTimeout    time.Duration
	}{
		"while it writes": {
			"{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}", "/configmaps", "The operation took too long", 8 * time.Second, patience,
		},
		"while it waits": {`{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {selector: {matchLabels: {app: a}},
  template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: app}]}}}}`, "/deployments?", "is not ready after",
			patience, 3 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			g, s := r.newGate(), r.story("c", c.manifests)
			s.engine, s.component.ReadyTimeout = g.engine(r), c.readyTimeout
			plan, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Apply: true})
			if err != nil {
				t.Fatal(full(err))
			}
			g.throttle(c.kind)
			ctx, cancel := context.WithTimeout(t.Context(), c.limit)
			defer cancel()
			_, err = s.runApply(ctx, plan, nil)
			r.wantError(err, c.title, "The API server is throttling requests", "429 Too Many Requests")
		})
	}
}
