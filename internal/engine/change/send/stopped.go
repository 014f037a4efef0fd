package send

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// applyStopOrStart completes an object that is stopped or started. A stop records how many replicas it
// had, because others may have set them. A start restores them, unless the manifest sets them.
func applyStopOrStart(s *session.Access, change *decide.Change, obj *unstructured.Unstructured) {
	before, wasStopped := s.OwnerLabels().StoppedAt(change.Live)

	// A stop comes first, because the live object also has the annotation of a stop if it stays stopped.
	switch {
	case change.Stopped:
		// The live value is not recorded if it comes from an earlier stop, or is the zero of the last manifest.
		if !wasStopped && !isZeroByLastManifest(change) {
			// The switch is the field that stops this kind, such as the replicas of a Deployment.
			field, _ := change.Switch()
			value, _ := jsonvalue.ValueAt(change.Live.Object, field.Pointer)
			before = object.LeafText(value)
		}
		s.OwnerLabels().Stop(obj, before)
		retainPVCs(s, change, obj)
	case wasStopped:
		// The live object has the annotation of a stop, but the component is to run again.
		restoreAfterStop(s, change, obj, before)
	case change.Autoscaled && isZeroByLastManifest(change):
		// The manifest no longer says replicas: 0, but an autoscaler leaves a workload without replicas alone. So
		// although the field is ignored, the workload gets the replicas of its manifest, or else one.
		replicas, _ := jsonvalue.ValueAt(change.Object.Object, object.Replicas)
		jsonvalue.PutValueAt(obj.Object, object.Replicas, cmp.Or(replicas, any(int64(1))))
	}
}

// isZeroByLastManifest reports whether a workload has no replicas because its last manifest said so.
func isZeroByLastManifest(change *decide.Change) bool {
	if change.Recorded == nil || !object.HasNoReplicas(change.Live.Object) {
		return false
	}

	applied, _ := object.DecodeCanonical(change.Recorded.Planned) // An object that was never applied has no text.
	replicas, _ := jsonvalue.ValueAt(applied, object.Replicas)
	// The record does not have the number behind the mask of a secret, so it is assumed to be the live zero.
	// Ignored replicas have a mask, too, but somebody else has set those.
	masked := fields.IsMasked(replicas) && replicas != fields.IgnoredMask
	return masked || object.HasNoReplicas(applied)
}

// retainPVCs keeps Kubernetes from deleting the PVCs of a StatefulSet that is stopped. If others have set
// the policy, an annotation keeps it for the start.
func retainPVCs(s *session.Access, change *decide.Change, obj *unstructured.Unstructured) {
	live := observe.SnapshotOf(s, change.Live, AdoptionOf(change))
	// After an earlier stop, the live policy is Retain, and only the annotation tells that it was Delete.
	if !live.Rules.DeletesSurplusPVCs() && s.OwnerLabels().RetentionBefore(change.Live) == "" {
		return
	}

	// The annotation is only needed if the policy would still be Delete after this update without the stop.
	running := *change.Want
	running.Stopped = false
	if decide.RulesAfter(live, &running).DeletesSurplusPVCs() {
		s.OwnerLabels().SuspendRetention(obj, loss.Delete)
	}
	loss.WhenScaled.Set(obj.Object, loss.Retain)
}

// restoreAfterStop gives an object the values from before the stop. It keeps the annotations of the stop until
// [GiveBack], so that a later update does not reset these values if the apply is interrupted in between.
func restoreAfterStop(s *session.Access, change *decide.Change, obj *unstructured.Unstructured, before string) {
	field, value, setByManifest := change.SwitchAfterStart(before)
	if !setByManifest {
		jsonvalue.PutValueAt(obj.Object, field.Pointer, value)
		// There is no value to restore, or it was the default, which the API server sets again.
		if value == nil {
			obj.Object, _ = jsonvalue.Without(obj.Object, []string{field.Pointer}).(map[string]any)
		}
	}

	policy := resumedRetention(s, change)
	if policy != "" {
		loss.WhenScaled.Set(obj.Object, policy)
	}

	// GiveBack only follows a server-side apply, and only removes the annotations if a field was restored.
	if change.Policies.Update.IsServerSide() && len(resumedFields(s, change)) > 0 {
		s.OwnerLabels().Stop(obj, before)
		if policy != "" {
			s.OwnerLabels().SuspendRetention(obj, policy)
		}
	}
}

// resumedRetention returns the policy whenScaled that a start restores; empty if there is none.
func resumedRetention(s *session.Access, change *decide.Change) string {
	// A policy in the manifest wins over the one from before the stop, unless it is ignored.
	setByManifest := loss.RulesOf(change.Object.Object)[loss.WhenScaled] != "" &&
		!decide.Ignores(change.Want, loss.WhenScaled)
	if change.Stopped || setByManifest {
		return ""
	}
	return s.OwnerLabels().RetentionBefore(change.Live)
}

// resumedFields returns the pointers to the fields that a start restores.
func resumedFields(s *session.Access, change *decide.Change) (pointers []string) {
	if pointer, value := resumedSwitch(s, change); value != nil {
		pointers = append(pointers, pointer)
	}
	if resumedRetention(s, change) != "" {
		pointers = append(pointers, string(loss.WhenScaled))
	}
	return pointers
}

// GiveBack completes the server-side apply that has started an object. It leaves the restored fields to
// others again.
func GiveBack(
	ctx context.Context, s *session.Access, change *decide.Change, written *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	pointers := resumedFields(s, change)
	if len(pointers) == 0 {
		return written, nil
	}
	return s.Cluster.Disown(ctx, change.Type, written, pointers, s.OwnerLabels().StopAnnotationKeys())
}

// resumedSwitch returns the field that has stopped an object, such as its replicas, and the value from before the stop
// that a start restores. The value is nil if there is none, or if the manifest sets the field.
func resumedSwitch(s *session.Access, change *decide.Change) (pointer string, value any) {
	before, wasStopped := s.OwnerLabels().StoppedAt(change.Live)
	if !wasStopped || change.Stopped {
		return "", nil // The object was not stopped, or stays stopped.
	}
	field, value, _ := change.SwitchAfterStart(before)
	return field.Pointer, value
}
