package status

import (
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Failure identifies one failure from which an object can recover when another object is corrected, such
// as its ConfigMap. The zero value stands for none.
type Failure struct {
	uid types.UID
	// generation is the one that an operator has judged, and reported is when. Each is zero if unknown.
	generation int64
	reported   time.Time
}

// RecoverableFailure returns the failure of an object, which may be nil. Jobs and Pods never recover, and
// neither do objects on which no controller reports.
func RecoverableFailure(obj *unstructured.Unstructured, hints Hints) Failure {
	if obj == nil || Of(obj, hints).State != Failed {
		return Failure{}
	}
	return failureOf(obj)
}

// failureOf is [RecoverableFailure] for an object that is known to have failed.
func failureOf(obj *unstructured.Unstructured) Failure {
	kind := obj.GroupVersionKind().GroupKind()
	if kind == object.JobKind || kind == object.PodKind || !hasStatus(obj) {
		return Failure{}
	}

	progressing, _ := Condition(obj, "Progressing")
	if kind == deploymentKind && progressing.Status == "False" {
		// The rollout has exceeded its deadline. That condition outlives generations that start no rollout, so only its
		// time identifies the failure.
		return Failure{uid: obj.GetUID(), reported: progressing.Updated.UTC()}
	}

	failure := Failure{uid: obj.GetUID(), generation: lastObserved(withNumericGeneration(obj))}
	// With the time, an object that stalls again in the same generation has a new failure.
	if stalled, _ := Condition(obj, "Stalled"); stalled.Status == "True" {
		failure.reported = stalled.Updated.UTC()
	}
	return failure
}

// Tolerate returns the readiness of an object for a wait that has begun after the failure. While that
// failure lasts, the object is in progress. Once it is over, every failure counts.
func (f *Failure) Tolerate(obj *unstructured.Unstructured, readiness Result) Result {
	switch {
	case *f == Failure{}: // There was no earlier failure, or it is over.
	case readiness.State == Failed && failureOf(obj) == *f:
		return Result{InProgress, "it has not recovered from an earlier failure: " + readiness.Message}
	case !isOutdated(obj):
		// The controller has reported something else about the current spec. An outdated status would prove nothing.
		*f = Failure{}
	}
	return readiness
}

// FailedBefore reports whether a failed object can recover, and says that its failure is older than a time.
func FailedBefore(obj *unstructured.Unstructured, at time.Time) bool {
	if obj == nil {
		return false
	}
	reported := failureOf(obj).reported
	return !reported.IsZero() && reported.Before(at.Truncate(time.Second)) // Conditions have whole seconds.
}
