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

// Switch is the field of a workload or an autoscaler that decides whether it runs pods, such as spec.replicas.
type Switch struct {
	// Pointer is the JSON pointer to the field. Off is its value in a stopped component, and Default
	// the one that the API server sets.
	Pointer      string
	Off, Default any
}

func (s Switch) isAnnotation() bool { return covers("/metadata/annotations", s.Pointer) }

var (
	replicasSwitch = Switch{object.Replicas, int64(0), int64(1)}
	switchesByKind = map[schema.GroupKind]Switch{
		{Group: "apps", Kind: "Deployment"}:  replicasSwitch,
		{Group: "apps", Kind: "StatefulSet"}: replicasSwitch,
		{Group: "apps", Kind: "ReplicaSet"}:  replicasSwitch,
		{Kind: "ReplicationController"}:      replicasSwitch,
		{Group: "batch", Kind: "CronJob"}:    {"/spec/suspend", true, false},
		// A DaemonSet has no replicas. It gets a selector that matches no node.
		object.DaemonSetKind: {"/spec/template/spec/nodeSelector", map[string]any{NoNodeLabel: "true"}, nil},
	}
)

// KEDA scales a workload up from zero, unless its ScaledObject has one of these annotations.
var (
	kedaPausedAtZero = Switch{"/metadata/annotations/autoscaling.keda.sh~1paused-replicas", "0", nil}
	// kedaPaused is for StatefulSets. With whenScaled: Delete, they would lose their PVCs if KEDA scaled them to zero
	// before the stop has suspended that policy, or after the start has restored it.
	kedaPaused = Switch{"/metadata/annotations/autoscaling.keda.sh~1paused", "true", nil}
)

// NoNodeLabel is the label that the nodeSelector of a stopped DaemonSet asks for.
const NoNodeLabel = object.AnnotationPrefix + "/stopped"

// Switch returns the field that stops an object. ok is false for kinds that have none, such as Jobs. For a
// ScaledObject of KEDA, it depends on the kind of the workload that it scales.
func (w *Want) Switch() (field Switch, ok bool) {
	switch {
	case w.ID.GroupKind() != object.ScaledObjectKind:
		field, ok = switchesByKind[w.ID.GroupKind()]
		return field, ok
	case object.ScaleTarget(w.ID, w.Object.Object).GroupKind() == object.StatefulSetKind:
		return kedaPaused, true
	}
	return kedaPausedAtZero, true
}

// Stop returns an object as a stopped component has it (deleting.md). Hooks,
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

	// PutValueAt only adds a key to a map that exists.
	if field.isAnnotation() && len(w.Object.GetAnnotations()) == 0 {
		stopped.Object.SetAnnotations(map[string]string{})
	}
	jsonvalue.PutValueAt(stopped.Object.Object, field.Pointer, runtime.DeepCopyJSONValue(field.Off))
	if loss.RulesOf(w.Object.Object).DeletesSurplusPVCs() {
		// With whenScaled: Delete, Kubernetes would delete the PVCs of a StatefulSet that is scaled to zero.
		loss.WhenScaled.Set(stopped.Object.Object, loss.Retain)
	}

	// The stop must write the field even if it is ignored otherwise, like the replicas of an autoscaled workload.
	stopped.Ignored = excludeField(stopped.Object.Object, w.Ignored, field.Pointer)
	// The user's conditions for readiness are about running pods, which a stopped object does not have.
	stopped.Policies.StatusHints = status.Hints{}
	return &stopped
}

// excludeField returns patterns that match the same fields of content as the given ones, except for the field at
// pointer. Patterns are JSON pointers in which "*" matches every key or index.
func excludeField(content map[string]any, patterns []string, pointer string) []string {
	overlaps := func(other string) bool { return covers(other, pointer) || covers(pointer, other) }

	var rest []string
	for _, pattern := range patterns {
		matched := jsonvalue.Expand(content, pattern)
		if !slices.ContainsFunc(matched, overlaps) {
			rest = append(rest, pattern)
			continue
		}

		// Replace the pattern with its single matches. The first case also takes the field itself, which fits both.
		for _, other := range matched {
			switch {
			case covers(pointer, other):
				// The field itself, or a part of it, is left out.
			case covers(other, pointer):
				// A parent of the field, such as /spec for /spec/replicas, is replaced with its other children.
				rest = append(rest, excludeField(content, []string{other + "/*"}, pointer)...)
			default:
				rest = append(rest, other)
			}
		}
	}
	return rest
}

// covers reports whether the JSON pointer outer is the same as inner, or leads to one of its parents.
func covers(outer, inner string) bool { return strings.HasPrefix(inner+"/", outer+"/") }

// SwitchAfterStart returns the value that the [Switch] of an object, such as its replicas, gets when its component starts
// again. It is nil for the API server's default. before is the value from before the stop, as text; empty if there
// was none. If setByManifest is true, there is nothing to restore, because the apply writes the manifest's value.
func (w *Want) SwitchAfterStart(before string) (field Switch, value any, setByManifest bool) {
	field, _ = w.Switch()
	ignored := slices.ContainsFunc(jsonvalue.ExpandAll(w.Object.Object, w.Ignored), func(pointer string) bool {
		return covers(pointer, field.Pointer)
	})
	inManifest, set := jsonvalue.ValueAt(w.Object.Object, field.Pointer)
	if set && !ignored {
		return field, nil, true
	}

	// No value from before the stop is known. An autoscaled workload then starts with the replicas of its manifest.
	if before == "" && set && w.Autoscaled {
		before = object.LeafText(inManifest)
	}
	if before == "" {
		return field, nil, false
	}

	value, _ = object.DecodeValue([]byte(before))
	if value != nil && field.isAnnotation() {
		// An annotation is a string, even if it reads like a number. Only "null" stays nil, because a stop notes that
		// for an annotation which did not exist.
		value = before
	}
	if value == field.Default {
		return field, nil, false
	}
	return field, value, false
}
