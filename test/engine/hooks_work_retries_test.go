package engine_test

import (
	"context"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// outlivingHook is an upgrade whose apply has ended while its post- hook runs. The test does the work of that hook.
type outlivingHook struct {
	*errandStory
	// first is the pod that has outlived the apply.
	first string
}

func newOutlivingHook(t *testing.T, isKilled bool) outlivingHook {
	s := outlivingHook{errandStory: newErrandStory(t, errandSecret)}
	s.hooks = hookJob("migrate", "pre-upgrade", "") + s.target.hook("post-upgrade", "get, patch").manifests()
	s.deploy(1)
	s.use(2)

	if isKilled {
		isBound := false
		s.killApplyAfter(func(q request) bool {
			isBound = isBound || q.writes() && strings.Contains(q.path, "rolebindings")
			return isBound && q.writes() && createsJob(q)
		})
	} else {
		ctx, interrupt := context.WithCancel(t.Context())
		go func() {
			defer interrupt()
			s.awaitPod()
		}()
		_, err := s.applyApproved(ctx, s.mustPlan())
		s.wantError(err, "errand")
	}
	s.first = s.awaitPod()

	// A retry that only waits for the hook deletes its objects.
	for key := range s.record().Keys() {
		if strings.HasSuffix(key, "errand") {
			s.unannounced = append(s.unannounced, key)
		}
	}
	return s
}

func (s outlivingHook) runningPods() []unstructured.Unstructured {
	pods, err := s.others.Dynamic().Resource(cluster.PodType.Resource).Namespace(s.namespace).
		List(s.Context(), metav1.ListOptions{LabelSelector: "job-name=errand", FieldSelector: "status.phase=Running"})
	s.must(err)
	return pods.Items
}

// awaitPod returns the name of the next pod of the hook, which must be the only one that runs.
func (s outlivingHook) awaitPod() (name string) {
	s.eventually("a new pod of the hook runs", func() bool {
		pods := s.runningPods()
		for _, pod := range pods {
			if pod.GetName() != s.first {
				name = pod.GetName()
				s.compare(1, len(pods))
			}
		}
		return name != ""
	})
	return name
}

func (s outlivingHook) closeGate() {
	s.editAs("kubectl-patch", s.target.id, `{"data": {"gate": "`+s.target.closed+`"}}`)
}

func (s outlivingHook) endPod(name string) {
	s.edit("Pod/"+name, `{"metadata": {"annotations": {"cluster.test/fail": null}}}`)
}

func (s outlivingHook) endFirstRun() {
	s.endPod(s.first)
	s.eventually("the hook has ended", func() bool { return s.field("Job.batch/errand", "status.succeeded") != nil })
}

// wantSecondRun expects a plan that lists the hook, and an apply that runs it.
func (s outlivingHook) wantSecondRun() {
	s.Helper()
	if planned := s.mustPlan().Preview.Planned; !planned.Hooks.Written[s.place("Job.batch/NAMESPACE/errand")] {
		s.Fatal("the plan does not run the hook again")
	}
	ended := make(chan struct{})
	s.Cleanup(func() { <-ended })
	go func() {
		defer close(ended)
		pod := s.awaitPod()
		s.closeGate()
		s.endPod(pod)
	}()
	s.wantHookRuns(true)
	s.wantClosed(true)
}

func TestARetryKeepsTheWorkOfAHookThatHasOutlivedItsApply(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for name, isKilled := range map[string]bool{"killed": true, "interrupted": false} {
		t.Run(name+", and the hook has ended", func(t *testing.T) {
			s := newOutlivingHook(t, isKilled)
			s.closeGate()
			s.endFirstRun()
			s.wantSecondRun()
		})

		t.Run(name+", and the hook still runs", func(t *testing.T) {
			s := newOutlivingHook(t, isKilled)
			s.closeGate()
			s.edit(s.target.id, levelHotfix)
			s.wantSays(s.plannedDetails(), "debug")
			s.wantSecondRun()
			s.compare("info", s.mustLive(s.target.id).GetAnnotations()["level"])
		})

		t.Run(name+", and the hook works after the plan of the retry", func(t *testing.T) {
			s := newOutlivingHook(t, isKilled)
			saved := s.mustPlan()
			s.closeGate()
			s.endFirstRun()
			_, err := s.applyApproved(t.Context(), saved)
			s.must(err)
			s.wantClosed(true)
			s.wantSecondRun()
		})

		t.Run(name+", and only another object has drifted", func(t *testing.T) {
			s := newOutlivingHook(t, isKilled)
			s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
			s.endFirstRun()
			s.compare("", s.createdDuring(func() { s.mustApply() }))
		})
	}
}

func TestARetryRepeatsNoHookForAHookThatIsStillToStart(t *testing.T) {
	s := newErrandStory(t, errandSecret)
	s.hooks = hookJob("migrate", "pre-upgrade", "")
	s.addHook(workingHook{name: "verify", events: "post-upgrade", weight: -5}, failingOnce())
	s.addHook(s.target.hook(afterEachDeployment, "get, patch"), s.target.closeGate)
	s.deploy(1)
	s.use(2)
	_, err := s.apply()
	s.wantError(err, "verify")

	s.edit(s.target.id, levelHotfix)
	s.wantOmits(s.createdDuring(func() { s.mustApply() }), "migrate")
	s.wantClosed(true)
}
