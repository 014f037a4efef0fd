package component

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Switch is the field of a workload or an autoscaler that decides whether it runs pods.
type Switch struct {
	// Pointer is the JSON pointer to the field. Off is its value in a stopped component, and Default
	// the one that the API server sets.
	Pointer      string
	Off, Default any
}

func (s Switch) isAnnotation() bool { return contains("/metadata/annotations", s.Pointer) }

var (
	replicas = Switch{object.Replicas, int64(0), int64(1)}
	switches = map[schema.GroupKind]Switch{
		{Group: "apps", Kind: "Deployment"}:  replicas,
		{Group: "apps", Kind: "StatefulSet"}: replicas,
		{Group: "apps", Kind: "ReplicaSet"}:  replicas,
		{Kind: "ReplicationController"}:      replicas,
		{Group: "batch", Kind: "CronJob"}:    {"/spec/suspend", true, false},
		// A DaemonSet has no replicas. It gets a selector that matches no node.
		object.DaemonSetKind: {"/spec/template/spec/nodeSelector", map[string]any{NoNodeLabel: "true"}, nil},
	}
)

// KEDA scales a workload up from zero, unless its ScaledObject has one of these annotations.
var (
	pausedAtZero = Switch{"/metadata/annotations/autoscaling.keda.sh~1paused-replicas", "0", nil}
	// paused is for StatefulSets. With whenScaled: Delete, they would lose their PVCs if KEDA scaled them to zero
	// before the stop has suspended that policy, or after the start has restored it.
	paused = Switch{"/metadata/annotations/autoscaling.keda.sh~1paused", "true", nil}
)

// NoNodeLabel is the label that the nodeSelector of a stopped DaemonSet asks for.
const NoNodeLabel = object.AnnotationPrefix + "/stopped"

// Switch returns the switch of an object. ok is false for kinds that have none, such as Jobs.
func (w *Want) Switch() (field Switch, ok bool) {
	switch {
	case w.ID.GroupKind() != object.ScaledObjectKind:
		field, ok = switches[w.ID.GroupKind()]
		return field, ok
	case object.ScaleTarget(w.ID, w.Object.Object).GroupKind() == object.StatefulSetKind:
		return paused, true
	}
	return pausedAtZero, true
}

// Stop returns an object as a stopped component has it (rules-runs.md, "Stopped components"). Hooks,
// patches, and objects without a switch stay as they are. So do objects that are never changed after their
// creation, because nothing would start them again. DaemonSets are only stopped on request.
//
// Stopping is the last change of the rendered objects, so the plan shows it like any other change.
// An annotation on each object contains its former replicas. So a start needs neither the former
// state nor the record. After the start, the provider gives up the field. Otherwise, an apply of a
// manifest without replicas would reset those of an autoscaler. The digests that decide about a new
// revision are those of the running component.
func (w *Want) Stop(daemonSets bool) *Want {
	field, ok := w.Switch()
	isHook := w.Policies.StatusHints.RunsOnce
	neverUpdated := w.Policies.Reconcile.WritesOnce()
	isExemptDaemonSet := w.ID.GroupKind() == object.DaemonSetKind && !daemonSets
	keepsRunning := w.IsPatch() || isHook || neverUpdated || isExemptDaemonSet
	if !ok || keepsRunning {
		return w
	}
	stopped := *w
	stopped.Stopped = true
	stopped.Object = w.Object.DeepCopy()
	if before, set := jsonvalue.ValueAt(w.Object.Object, field.Pointer); set {
		stopped.Before = object.LeafText(before)
	}
	if field.isAnnotation() && len(w.Object.GetAnnotations()) == 0 {
		stopped.Object.SetAnnotations(map[string]string{})
	}
	jsonvalue.PutValueAt(stopped.Object.Object, field.Pointer, runtime.DeepCopyJSONValue(field.Off))
	if loss.RulesOf(w.Object.Object).DeletesSurplusPVCs() {
		loss.WhenScaled.Set(stopped.Object.Object, loss.Retain)
	}
	stopped.Ignored = without(stopped.Object.Object, w.Ignored, field.Pointer)
	// Conditions of the user are about running pods.
	stopped.Policies.StatusHints = status.Hints{}
	return &stopped
}

// without returns patterns of fields that match the same fields of an object as before, but not the
// given one.
func without(content map[string]any, patterns []string, pointer string) []string {
	overlaps := func(other string) bool { return contains(other, pointer) || contains(pointer, other) }
	var rest []string
	for _, pattern := range patterns {
		matched := jsonvalue.Expand(content, pattern)
		if !slices.ContainsFunc(matched, overlaps) {
			rest = append(rest, pattern)
			continue
		}
		for _, other := range matched {
			switch {
			case contains(pointer, other):
			case contains(other, pointer):
				rest = append(rest, without(content, []string{other + "/*"}, pointer)...)
			default:
				rest = append(rest, other)
			}
		}
	}
	return rest
}

// contains reports whether a JSON pointer is the same as another one, or leads to one of its parents.
func contains(outer, inner string) bool { return strings.HasPrefix(inner+"/", outer+"/") }

// Resumes returns the value that the switch of an object gets when its component starts again; nil for
// the default. before is the value from before the stop; empty if there was none. decided is true if
// the manifest sets the value itself.
func (w *Want) Resumes(before string) (field Switch, value any, decided bool) {
	field, _ = w.Switch()
	ignored := slices.ContainsFunc(jsonvalue.ExpandAll(w.Object.Object, w.Ignored), func(pointer string) bool {
		return contains(pointer, field.Pointer)
	})
	initial, set := jsonvalue.ValueAt(w.Object.Object, field.Pointer)
	if set && !ignored {
		return field, nil, true
	}
	if before == "" && set && w.Autoscaled {
		before = object.LeafText(initial)
	}
	if before == "" {
		return field, nil, false
	}
	value, _ = object.DecodeValue([]byte(before))
	if value != nil && field.isAnnotation() {
		value = before
	}
	if value == field.Default {
		return field, nil, false
	}
	return field, value, false
}
