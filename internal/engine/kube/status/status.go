package status

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Of returns the readiness of a live object.
func Of(obj *unstructured.Unstructured, hints Hints) Result {
	if obj.GetDeletionTimestamp() != nil {
		return Result{Terminating, "the object is being deleted"}
	}
	readiness := ofUser(obj, hints)
	// The user's condition for failure wins even over readiness.
	if failure, ok := failedByUser(obj, hints, readiness); ok {
		return failure
	}
	return readiness
}

// ofUser returns the readiness of an object by the user's condition or, without one, by its kind.
func ofUser(obj *unstructured.Unstructured, hints Hints) Result {
	usual := ofKind(obj, hints)
	if !hints.HasReadyWhen() {
		return usual
	}
	condition, err := conditionOf(cmp.Or(hints.ReadyWhen, hints.Provider.ReadyWhen))
	if err != nil {
		return Result{InProgress, err.Error()}
	}
	return condition.decide(obj, usual)
}

// ofKind returns the readiness of an object by the rule for its kind. What the annotation status-hint demands must
// hold first. Kinds without a rule of their own follow kstatus.
func ofKind(obj *unstructured.Unstructured, hints Hints) Result {
	obj = withNumericGeneration(obj)
	if missing, ok := unmetHint(obj, hints); ok {
		return missing
	}
	if hints.knowsOperators(obj) { // It is a custom resource.
		result, _ := ofCustom(obj, operatorRules())
		return result
	}
	if result, ok := ofWorkload(obj, hints); ok {
		return result
	}

	switch obj.GroupVersionKind().GroupKind() {
	case object.JobKind:
		return ofJob(obj)
	case object.APIServiceKind:
		return ofCondition(obj, "Available")
	case object.CRDKind:
		return ofCRD(obj)
	case object.PodKind:
		if hints.RunsOnce { // It is the Pod of a Helm hook.
			return ofOneRun(obj)
		}
	case object.PVCKind:
		if hints.BindsLate && awaitsFirstPod(obj) {
			// The storage class has WaitForFirstConsumer, and that pod may only come in a later wave.
			return Result{Ready, "it is bound when a pod uses it"}
		}
	}
	return ofKstatus(obj)
}

// ofCRD returns the readiness of a CustomResourceDefinition.
func ofCRD(obj *unstructured.Unstructured) Result {
	accepted := ofCondition(obj, "NamesAccepted")
	established := ofCondition(obj, "Established")

	// If a chart's new singular or short name equals another name of the CRD, Kubernetes reports a conflict of the CRD
	// with itself. It still serves the kind, and keeps that condition even after the name has changed back.
	names, _ := Condition(obj, "NamesAccepted")
	lacksOnlyAlias := names.Reason == "SingularConflict" || names.Reason == "ShortNamesConflict"
	isServed := lacksOnlyAlias && established.State == Ready
	if accepted.State != Ready && !isServed {
		return accepted
	}
	return established
}

// Result is the readiness of an object. Message says what is missing.
type Result struct {
	State   State
	Message string
}

// State is how far an object has come.
type State string

const (
	// Ready means that the object has reached the desired state.
	Ready State = "Ready"
	// InProgress means that the controller is still working, or has not started yet.
	InProgress State = "InProgress"
	// Failed means that the object will not become ready by itself, so waiting is useless.
	Failed State = "Failed"
	// Terminating means that the object is being deleted.
	Terminating State = "Terminating"
)

// ofKstatus returns the readiness of an object by kstatus. A failure from which the object can still recover by itself
// counts as in progress.
func ofKstatus(obj *unstructured.Unstructured) Result {
	computed, err := status.Compute(obj)
	if err != nil {
		return Result{InProgress, err.Error()}
	}

	// The words of kstatus suggest a stuck deletion, but usually the new pods are not ready.
	old, hasOldPods := strings.CutPrefix(computed.Message, "Pending termination: ")
	if hasOldPods && obj.GroupVersionKind().GroupKind() == deploymentKind {
		computed.Message = "the rollout is not finished, old pods remaining: " + old
	}

	switch computed.Status {
	case status.CurrentStatus:
		return Result{Ready, computed.Message}
	case status.FailedStatus:
		if mayRecover(obj) {
			return Result{InProgress, computed.Message}
		}
		return Result{Failed, computed.Message}
	case status.TerminatingStatus:
		return Result{Terminating, computed.Message}
	default:
		return Result{InProgress, computed.Message}
	}
}

// ofJob returns the readiness of a Job, which is ready when it is complete. kstatus is content with
// a running Job.
func ofJob(obj *unstructured.Unstructured) Result {
	if failed, ok := Condition(obj, "Failed"); ok && failed.Status == "True" {
		return Result{Failed, strings.TrimSpace("the Job failed: " + failed.Reason + " " + failed.Message)}
	}
	if complete, ok := Condition(obj, "Complete"); ok && complete.Status == "True" {
		return Result{Ready, "the Job is complete"}
	}

	active, _, _ := unstructured.NestedInt64(obj.Object, "status", "active")
	failed, _, _ := unstructured.NestedInt64(obj.Object, "status", "failed")
	return Result{InProgress, fmt.Sprintf("the Job is running: %d active, %d failed pods", active, failed)}
}

// ofOneRun returns the readiness of a Pod that must run to its end. kstatus is content with a
// running Pod.
func ofOneRun(pod *unstructured.Unstructured) Result {
	phase, _, _ := unstructured.NestedString(pod.Object, "status", "phase")
	switch phase {
	case "Succeeded":
		return Result{Ready, "the Pod succeeded"}
	case "Failed":
		reason, _, _ := unstructured.NestedString(pod.Object, "status", "message")
		return Result{Failed, strings.TrimSpace("the Pod failed " + reason)}
	}
	return Result{InProgress, "the Pod has not completed yet"}
}

// awaitsFirstPod reports whether no pod that uses the PVC has been assigned to a node yet. The scheduler
// then writes the node onto the PVC.
func awaitsFirstPod(pvc *unstructured.Unstructured) bool {
	phase, _, _ := unstructured.NestedString(pvc.Object, "status", "phase")
	_, used := pvc.GetAnnotations()["volume.kubernetes.io/selected-node"]
	return (phase == "" || phase == "Pending") && !used
}

// ofCondition returns the readiness of an object that is ready when the named condition is true.
func ofCondition(obj *unstructured.Unstructured, name string) Result {
	condition, ok := Condition(obj, name)
	switch {
	case ok && condition.Status == "True":
		return Result{Ready, name}
	case ok:
		return Result{InProgress, condition.text()}
	default:
		return Result{InProgress, name + " is not set yet"}
	}
}

// unmetHint returns the first demand of the annotation status-hint that an object does not meet, and whether there
// is one.
func unmetHint(obj *unstructured.Unstructured, hints Hints) (Result, bool) {
	if hints.HasObservedGeneration && !hasObservedSpec(obj) {
		return Result{InProgress, "status.observedGeneration is out of date"}, true
	}

	required := hints.Conditions
	if hints.HasReadyCondition {
		required = append([]string{"Ready"}, required...)
	}
	for _, name := range required {
		if result := ofCondition(obj, name); result.State != Ready {
			return result, true
		}
	}
	return Result{}, false
}

// hasObservedSpec reports whether the controller has seen the current generation. The condition Ready may
// have an observedGeneration of its own, which takes precedence.
func hasObservedSpec(obj *unstructured.Unstructured) bool {
	seen, ok, _ := unstructured.NestedInt64(obj.Object, "status", "observedGeneration")
	if condition, has := Condition(obj, "Ready"); has && condition.ObservedGeneration > 0 {
		seen = condition.ObservedGeneration
		ok = true
	}
	return ok && seen >= obj.GetGeneration()
}

var deploymentKind = schema.GroupKind{Group: "apps", Kind: "Deployment"}
