package status

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// parsed reads a live object. YAML numbers become int64, as those of a client
// do.
func parsed(t *testing.T, manifest string) *unstructured.Unstructured {
	t.Helper()
	text, err := yaml.YAMLToJSON([]byte(manifest))
	if err != nil {
		t.Fatal(err)
	}
	obj := &unstructured.Unstructured{}
	if err := obj.UnmarshalJSON(text); err != nil {
		t.Fatal(err)
	}
	return obj
}

func TestReadinessByKind(t *testing.T) {
	for name, c := range map[string]struct {
		object string
		want   Result
	}{
		"a Job without status is waited for": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j}}`,
			Result{InProgress, "the Job is running: 0 active, 0 failed pods"},
		},
		"a Deployment whose new pod is not ready keeps its old one": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {replicas: 1}, status: {replicas: 2, updatedReplicas: 1}}`,
			Result{InProgress, "the rollout is not finished, old pods remaining: 1"},
		},
		"a running Job is waited for, although kstatus calls it current": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j}, status: {active: 2, failed: 1, startTime: "2026-01-01T00:00:00Z"}}`,
			Result{InProgress, "the Job is running: 2 active, 1 failed pods"},
		},
		"a Job about to fail is waited for": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j}, ` +
				`status: {failed: 7, conditions: [{type: FailureTarget, status: "True", reason: BackoffLimitExceeded}]}}`,
			Result{InProgress, "the Job is running: 0 active, 7 failed pods"},
		},
		"a failed Job has failed": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j}, ` +
				`status: {failed: 7, conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded, ` +
				`message: Job has reached the specified backoff limit}]}}`,
			Result{Failed, "the Job failed: BackoffLimitExceeded Job has reached the specified backoff limit"},
		},
		"a complete Job is ready": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j}, ` +
				`status: {succeeded: 1, conditions: [{type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True"}]}}`,
			Result{Ready, "the Job is complete"},
		},
		"a Job of another group is no Job": {
			`{apiVersion: batch.example.org/v1, kind: Job, metadata: {name: j}}`,
			Result{Ready, "Resource is current"},
		},
		"a pending PVC is waited for": {
			`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, status: {phase: Pending}}`,
			Result{InProgress, "PVC is not Bound. phase: Pending"},
		},
		"a CRD without status is waited for": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}}`,
			Result{InProgress, "NamesAccepted is not set yet"},
		},
		"a CRD whose names are accepted and that is not established is waited for": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "True"}, ` +
				`{type: Established, status: "False", reason: Installing, message: the initial names have been accepted}]}}`,
			Result{InProgress, "Established is False: Installing the initial names have been accepted"},
		},
		"a CRD whose names are taken is waited for": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "False", reason: PluralConflict}, {type: Established, status: "True"}]}}`,
			Result{InProgress, "NamesAccepted is False: PluralConflict"},
		},
		"a new CRD whose singular name is taken is waited for": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "False", reason: SingularConflict}, {type: Established, status: "False"}]}}`,
			Result{InProgress, "NamesAccepted is False: SingularConflict"},
		},
		"an established CRD is ready without its new singular name": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "False", reason: SingularConflict}, {type: Established, status: "True"}]}}`,
			Result{Ready, "Established"},
		},
		"an established CRD is ready without its new short name": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "False", reason: ShortNamesConflict}, {type: Established, status: "True"}]}}`,
			Result{Ready, "Established"},
		},
		"a new CRD whose short name is taken is waited for": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "False", reason: ShortNamesConflict}, {type: Established, status: "False"}]}}`,
			Result{InProgress, "NamesAccepted is False: ShortNamesConflict"},
		},
		"an established CRD whose new kind is taken is waited for": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "False", reason: KindConflict}, {type: Established, status: "True"}]}}`,
			Result{InProgress, "NamesAccepted is False: KindConflict"},
		},
		"an established CRD is ready": {
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, ` +
				`status: {conditions: [{type: NamesAccepted, status: "True"}, {type: Established, status: "True"}]}}`,
			Result{Ready, "Established"},
		},
		"an APIService without status is waited for": {
			`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.org}}`,
			Result{InProgress, "Available is not set yet"},
		},
		"an APIService whose server does not answer is waited for": {
			`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.org}, ` +
				`status: {conditions: [{type: Available, status: "False", reason: ServiceNotFound, message: service/x in "n" is not present}]}}`,
			Result{InProgress, `Available is False: ServiceNotFound service/x in "n" is not present`},
		},
		"an available APIService is ready": {
			`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.org}, ` +
				`status: {conditions: [{type: Available, status: "True"}]}}`,
			Result{Ready, "Available"},
		},
		"a Deployment without status is waited for": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 1}, spec: {replicas: 1}}`,
			Result{InProgress, "Replicas: 0/1"},
		},
		"a Deployment that its controller has not seen yet is waited for": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 2}, spec: {replicas: 1}, ` +
				`status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}}`,
			Result{InProgress, "Deployment generation is 2, but latest observed generation is 1"},
		},
		"a Deployment past its progress deadline has failed": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 1}, spec: {replicas: 1}, ` +
				`status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, ` +
				`conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded, message: too slow}]}}`,
			Result{Failed, "Progress deadline exceeded"},
		},
		"a Deployment whose former rollout failed is waited for": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 2,
  managedFields: [{manager: m, operation: Apply, time: "2026-01-01T00:01:00Z", fieldsV1: {"f:spec": {}}}]},
			  spec: {replicas: 1}, status: {observedGeneration: 2,
  conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded, lastUpdateTime: "2026-01-01T00:01:00Z"}]}}`,
			Result{InProgress, "Progress deadline exceeded"},
		},
		"a Deployment whose rollout failed after the last change has failed": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 2,
  managedFields: [{manager: m, operation: Apply, time: "2026-01-01T00:01:00Z", fieldsV1: {"f:spec": {}}},
			    {manager: other, operation: Update, time: "2026-01-01T00:09:00Z", fieldsV1: {"f:metadata": {}}}]},
			  spec: {replicas: 1}, status: {observedGeneration: 2,
  conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded, lastUpdateTime: "2026-01-01T00:01:01Z"}]}}`,
			Result{Failed, "Progress deadline exceeded"},
		},
		"a paused Deployment is ready": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 2}, spec: {replicas: 2, paused: true}, ` +
				`status: {observedGeneration: 2, replicas: 2, updatedReplicas: 0}}`,
			Result{Ready, "the Deployment is paused"},
		},
		"a DaemonSet that is updated by deleting its pods is ready when they are available": {
			`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d, generation: 2}, spec: {updateStrategy: {type: OnDelete}}, ` +
				`status: {observedGeneration: 2, desiredNumberScheduled: 2, numberAvailable: 2, numberReady: 2, updatedNumberScheduled: 0}}`,
			Result{Ready, "all pods are available; each pod is updated when it is deleted"},
		},
		"a DaemonSet that is updated by deleting its pods is waited for until they are available": {
			`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d, generation: 2}, spec: {updateStrategy: {type: OnDelete}}, ` +
				`status: {observedGeneration: 2, desiredNumberScheduled: 2, numberAvailable: 1}}`,
			Result{InProgress, "Available: 1/2"},
		},
		"a Pod that no node has room for is waited for": {
			`{apiVersion: v1, kind: Pod, metadata: {name: p, creationTimestamp: "2026-01-01T00:00:00Z"}, ` +
				`status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}}`,
			Result{InProgress, "Pod could not be scheduled"},
		},
		"a Job that another program suspends is waited for": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {suspend: true}, status: {conditions: [{type: Suspended, status: "True"}]}}`,
			Result{InProgress, "the Job is running: 0 active, 0 failed pods"},
		},
		"a custom resource that writes its observed generation as a text is waited for": {
			`{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: r, generation: 2}, status: {observedGeneration: "1"}}`,
			Result{InProgress, "Rollout generation is 2, but latest observed generation is 1"},
		},
		"a custom resource that writes its observed generation as a text is ready": {
			`{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: r, generation: 2}, status: {observedGeneration: "2"}}`,
			Result{Ready, "Resource is current"},
		},
		"an available Deployment is ready": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 1}, spec: {replicas: 1}, ` +
				`status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1, ` +
				`conditions: [{type: Available, status: "True"}, {type: Progressing, status: "True", reason: NewReplicaSetAvailable}]}}`,
			Result{Ready, "Deployment is available. Replicas: 1"},
		},
		"a Deployment of no replicas is ready": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 1}, spec: {replicas: 0}, ` +
				`status: {observedGeneration: 1, conditions: [{type: Available, status: "True"}, ` +
				`{type: Progressing, status: "True", reason: NewReplicaSetAvailable}]}}`,
			Result{Ready, "Deployment is available. Replicas: 0"},
		},
		"an object without status, whose kind has none, is ready": {
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}`,
			Result{Ready, "Resource is always ready"},
		},
		"a custom resource without status is ready": {
			`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, generation: 3}}`,
			Result{Ready, "Resource is current"},
		},
		"a custom resource that is not Ready is waited for": {
			`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, generation: 1}, ` +
				`status: {conditions: [{type: Ready, status: "False", reason: Creating, message: two of three}]}}`,
			Result{InProgress, "two of three"},
		},
		"a custom resource whose controller has not seen it yet is waited for": {
			`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, generation: 2}, ` +
				`status: {observedGeneration: 1, conditions: [{type: Ready, status: "True"}]}}`,
			Result{InProgress, "Widget generation is 2, but latest observed generation is 1"},
		},
		"an object whose conditions are none is waited for, with the words of kstatus": {
			`{apiVersion: example.org/v1, kind: Widget, metadata: {name: w}, status: {conditions: fine}}`,
			Result{InProgress, "cannot restore slice from string"},
		},
		"an object that is being deleted is terminating, also when it was ready": {
			`{apiVersion: batch/v1, kind: Job, metadata: {name: j, deletionTimestamp: "2026-01-01T00:00:00Z"}, ` +
				`status: {conditions: [{type: Complete, status: "True"}]}}`,
			Result{Terminating, "the object is being deleted"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, Of(parsed(t, c.object), Hints{})); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAJobThatIsNotToRunIsReady(t *testing.T) {
	job := parsed(t, `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {suspend: true}}`)
	if diff := cmp.Diff(Result{Ready, "the Job is suspended"}, Of(job, Hints{Suspended: true})); diff != "" {
		t.Error(diff)
	}
}

func TestHints(t *testing.T) {
	for name, c := range map[string]struct {
		hint, object string
		want         State
	}{
		"without a hint a custom resource without status is ready": {
			"", `{}`, Ready,
		},
		"has-observed-generation: a missing one counts as not yet observed": {
			"has-observed-generation", `{generation: 1}`, InProgress,
		},
		"has-observed-generation: an older one is not yet observed": {
			"has-observed-generation", `{generation: 2, status: {observedGeneration: 1}}`, InProgress,
		},
		"has-observed-generation: the current one is observed": {
			"has-observed-generation", `{generation: 2, status: {observedGeneration: 2}}`, Ready,
		},
		"has-observed-generation: that of the Ready condition is used if present": {
			"has-observed-generation", `{generation: 2, status: {conditions: [{type: Ready, status: "True", observedGeneration: 2}]}}`, Ready,
		},
		"has-observed-generation: that of the Ready condition counts more than that of the status": {
			"has-observed-generation",
			`{generation: 2, status: {observedGeneration: 2, conditions: [{type: Ready, status: "True", observedGeneration: 1}]}}`, InProgress,
		},
		"has-ready-condition: a missing one counts as Unknown": {
			"has-ready-condition", `{generation: 1, status: {observedGeneration: 1}}`, InProgress,
		},
		"has-ready-condition: Unknown is not ready": {
			"has-ready-condition", `{status: {conditions: [{type: Ready, status: Unknown}]}}`, InProgress,
		},
		"has-ready-condition: True is ready": {
			"has-ready-condition", `{status: {conditions: [{type: Ready, status: "True"}]}}`, Ready,
		},
		"conditions: a missing one is waited for": {
			"conditions=Synced;Valid", `{status: {conditions: [{type: Synced, status: "True"}]}}`, InProgress,
		},
		"conditions: all True is ready": {
			"conditions=Synced;Valid", `{status: {conditions: [{type: Synced, status: "True"}, {type: Valid, status: "True"}]}}`, Ready,
		},
		"conditions: a False one is waited for": {
			"conditions=Valid", `{status: {conditions: [{type: Valid, status: "False"}]}}`, InProgress,
		},
		"conditions and the rest together": {
			"has-ready-condition,conditions=Valid", `{status: {conditions: [{type: Valid, status: "True"}]}}`, InProgress,
		},
		"hints do not make ready what is not": {
			"conditions=Valid", `{status: {conditions: [{type: Valid, status: "True"}, {type: Ready, status: "False"}]}}`, InProgress,
		},
	} {
		t.Run(name, func(t *testing.T) {
			hints, err := ParseHints(c.hint)
			if err != nil {
				t.Fatal(err)
			}
			obj := parsed(t, "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: w}\n")
			if generation, ok := parsed(t, "apiVersion: v1\nkind: T\nt: "+c.object).Object["t"].(map[string]any); ok {
				if n, ok := generation["generation"].(int64); ok {
					obj.SetGeneration(n)
				}
				if status, ok := generation["status"]; ok {
					obj.Object["status"] = status
				}
			}
			if diff := cmp.Diff(c.want, Of(obj, hints).State); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// A PVC whose class waits for the first consumer is ready until it has one.
func TestPVCsThatBindLate(t *testing.T) {
	const used = `annotations: {volume.kubernetes.io/selected-node: node-1}`
	for name, c := range map[string]struct {
		metadata, status string
		want             State
	}{
		"it has no status yet":       {"", "{}", Ready},
		"no pod uses it":             {"", "{phase: Pending}", Ready},
		"a pod waits for its volume": {used, "{phase: Pending}", InProgress},
		"it is bound":                {used, "{phase: Bound}", Ready},
		"its volume is lost":         {"", "{phase: Lost}", InProgress},
	} {
		t.Run(name, func(t *testing.T) {
			pvc := parsed(t, "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c, "+c.metadata+"}, status: "+c.status+"}")
			if got := Of(pvc, Hints{BindsLate: true}); got.State != c.want {
				t.Errorf("%v, want %s", got, c.want)
			}
		})
	}
}

func TestHintsApplyToBuiltinKinds(t *testing.T) {
	complete := parsed(t, `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, status: {conditions: [{type: Complete, status: "True"}]}}`)
	if got := Of(complete, Hints{Conditions: []string{"Reported"}}); got.State != InProgress {
		t.Errorf("got %v, want it to wait for the condition of the hint", got)
	}
}

func TestParseHints(t *testing.T) {
	for text, want := range map[string]Hints{
		"":                          {},
		"has-observed-generation":   {HasObservedGeneration: true},
		"hasObservedGeneration":     {HasObservedGeneration: true},
		"HasObservedGeneration":     {HasObservedGeneration: true},
		" has-ready-condition , ":   {HasReadyCondition: true},
		"hasReadyCondition":         {HasReadyCondition: true},
		"always-ready":              {ReadyWhen: "true"},
		"conditions=A":              {Conditions: []string{"A"}},
		"conditions= A ; B ;":       {Conditions: []string{"A", "B"}},
		"Conditions=A,conditions=B": {Conditions: []string{"A", "B"}},
		"has-observed-generation,has-ready-condition,conditions=A;B": {HasObservedGeneration: true, HasReadyCondition: true,
			Conditions: []string{"A", "B"}},
	} {
		t.Run(text, func(t *testing.T) {
			got, err := ParseHints(text)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
	for _, text := range []string{"ready", "always-ready=false", "has-observed-generation=false", "conditions", "conditions=", "conditions=;", "condition=A"} {
		t.Run("refused: "+text, func(t *testing.T) {
			if got, err := ParseHints(text); err == nil {
				t.Errorf("got %+v, want an error", got)
			}
		})
	}
}

func TestAStatefulSetCanHaveTheStatusOfItsPredecessor(t *testing.T) {
	for name, c := range map[string]struct {
		status string
		want   State
		grace  bool
	}{
		"its own status":            {"observedGeneration: 2, readyReplicas: 2", Ready, false},
		"its own former status":     {"observedGeneration: 1, readyReplicas: 2", InProgress, false},
		"the predecessor is ready":  {"observedGeneration: 5, readyReplicas: 2", Ready, true},
		"the predecessor lacks one": {"observedGeneration: 5, readyReplicas: 1", InProgress, false},
	} {
		obj := parsed(t, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s, generation: 2}, spec: {replicas: 2},
  status: {replicas: 2, currentReplicas: 2, updatedReplicas: 2, `+c.status+`}}`)
		if got, grace := Of(obj, Hints{}), MayBeStale(obj, Hints{}); got.State != c.want || grace != c.grace {
			t.Errorf("%s: got %v with grace %v, want %s with %v", name, got, grace, c.want, c.grace)
		}
	}
}

func TestAnAutoscalerIsReadyWithAnOldGeneration(t *testing.T) {
	obj := parsed(t, `{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a, generation: 2},
  status: {observedGeneration: 1, conditions: [{type: AbleToScale, status: "False", reason: FailedGetScale}]}}`)
	if got := Of(obj, Hints{}); got.State != Ready {
		t.Errorf("it is %s: %s", got.State, got.Message)
	}
}
