package engine_test

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

const slowWeb = "Deployment.apps/web"

// slowRollout is an update whose new pod does not become ready by itself.
type slowRollout struct {
	*story
	ended chan error
}

// startSlowRollout begins the update of a Deployment. spec are further fields of its manifest.
func startSlowRollout(t *testing.T, spec string, arrange func(*component.Component)) slowRollout {
	t.Parallel()
	s := slowRollout{newRig(t).story("c", troubledWorkload("Deployment", "")), make(chan error, 1)}
	s.mustApply()

	arrange(&s.component)
	s.write(strings.Replace(troubledWorkload("Deployment", "cluster.test/fail: not-ready"), "spec: {", "spec: {"+spec, 1))
	go func() {
		_, err := s.apply()
		s.ended <- err
	}()
	return s
}

// missDeadline dates the last progress of the rollout back by eleven minutes. The real controller does the rest.
func (s slowRollout) missDeadline() {
	s.Helper()
	s.eventually("the new pod is counted", func() bool {
		return s.field(slowWeb, "status.replicas") == int64(2) && s.field(slowWeb, "status.updatedReplicas") == int64(1)
	})

	// A failure in the second of the write would count as an earlier one.
	counted := time.Now().Truncate(time.Second)
	s.eventually("the next second has begun", func() bool { return time.Since(counted) > time.Second })

	s.eventually("the deadline has passed", func() bool {
		live := s.mustLive(slowWeb)
		var deployment appsv1.Deployment
		s.must(runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, &deployment))
		conditions := deployment.Status.Conditions
		at := slices.IndexFunc(conditions, func(c appsv1.DeploymentCondition) bool { return c.Type == appsv1.DeploymentProgressing })
		if conditions[at].Reason == "ProgressDeadlineExceeded" {
			return true
		}

		// The controller may change the conditions meanwhile, and the next attempt then repeats the patch.
		patch := fmt.Appendf(nil, `[{"op": "test", "path": "/metadata/resourceVersion", "value": %q},
			{"op": "replace", "path": "/status/conditions/%d/lastUpdateTime", "value": %q}]`,
			live.GetResourceVersion(), at, time.Now().Add(-11*time.Minute).UTC().Format(time.RFC3339))
		_, _ = s.client(live).Patch(s.Context(), live.GetName(), types.JSONPatchType, patch, metav1.PatchOptions{}, "status")
		return false
	})
}

// setPod changes how the new pod fails. null lets it become ready.
func (s slowRollout) setPod(failure string) {
	s.Helper()
	pods, err := s.others.List(s.Context(), cluster.PodType, s.namespace, "")
	s.must(err)
	at := slices.IndexFunc(pods, func(pod unstructured.Unstructured) bool { return pod.GetAnnotations()["cluster.test/fail"] != "" })
	if at < 0 {
		s.Fatalf("the new pod is gone, and the apply has ended with: %v", <-s.ended)
	}
	s.edit("Pod/"+pods[at].GetName(), `{"metadata": {"annotations": {"cluster.test/fail": `+failure+`}}}`)
}

func TestASlowPodOutlastsTheDefaultProgressDeadline(t *testing.T) {
	s := startSlowRollout(t, "", func(c *component.Component) { c.OnNotReady = component.NotReadyRollsBack })
	s.missDeadline()

	// Only the wait overlooks the deadline.
	report, err := s.newEngine(s.options, nil).Report(t.Context(), s.identity(), 0)
	s.must(err)
	s.compare(string(status.Failed), report.Objects[0].State)

	s.setPod("null")
	s.must(<-s.ended)
	s.wantNothingToDo()
}

func TestAProgressDeadlineInTheManifestEndsTheWait(t *testing.T) {
	s := startSlowRollout(t, "progressDeadlineSeconds: 600, ", func(*component.Component) {})
	s.missDeadline()
	s.wantError(<-s.ended, "Progress deadline exceeded", "raise the Deployment's progressDeadlineSeconds")
}

func TestFailedWhenCanStillUseTheDefaultProgressDeadline(t *testing.T) {
	s := startSlowRollout(t, "", func(c *component.Component) {
		const missed = "object.status.conditions.exists(c, c.reason == 'ProgressDeadlineExceeded')"
		c.FailedWhen = map[string]string{"Deployment.apps/*/web": missed}
	})
	s.missDeadline()
	err := <-s.ended
	s.wantError(err, "the condition for failure is met")
	s.wantOmits(full(err), "progressDeadlineSeconds")
}

func TestACrashingPodEndsTheWaitAfterTheDefaultProgressDeadline(t *testing.T) {
	s := startSlowRollout(t, "", func(c *component.Component) { c.PodFailureTimeout = time.Millisecond })
	s.missDeadline()
	s.setPod(`"crash-loop"`)
	err := <-s.ended
	s.wantError(err, "pod_failure_timeout")
	s.wantOmits(full(err), "progressDeadlineSeconds")
}

// awaitAfterDeadline starts the action component_wait for a rollout that no apply waits for, and that has missed its
// progress deadline. It returns when the action has seen that. s.ended then gets its result.
func awaitAfterDeadline(t *testing.T, spec string) slowRollout {
	s := startSlowRollout(t, spec, func(c *component.Component) { c.Wait = component.WaitApplied })
	s.must(<-s.ended)
	s.missDeadline()

	operator, err := s.newEngine(s.options, nil).Operator(t.Context(), engine.Operation{Component: s.identity()})
	s.must(err)
	var hasSeenDeadline atomic.Bool
	operator.Timeout = patience
	operator.Say = func(line string) {
		if strings.Contains(line, "Progress deadline exceeded") {
			hasSeenDeadline.Store(true)
		}
	}
	go func() { s.ended <- operator.Await(t.Context()) }()
	s.eventually("the action has seen the deadline", hasSeenDeadline.Load)
	return s
}

func TestAnActionOutlastsTheDefaultProgressDeadline(t *testing.T) {
	s := awaitAfterDeadline(t, "")
	s.setPod("null")
	s.must(<-s.ended)
}

func TestAProgressDeadlineInTheManifestEndsAnAction(t *testing.T) {
	s := awaitAfterDeadline(t, "progressDeadlineSeconds: 600, ")
	err := <-s.ended
	s.wantError(err, "Progress deadline exceeded")
	s.wantOmits(full(err), "time limit")
}
