package notice

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var topicKeepsRunning = &topic{
	title: "Component {component} is stopped, but {n} {object|objects} will keep {its|their} pods",
	closing: " To stop DaemonSets, set stop_daemon_sets. Standalone Pods cannot be stopped. " +
		"Objects with the reconcile policy once or if-absent are never changed.",
}

// KeepsRunning names the objects that keep their pods although the component is stopped.
func KeepsRunning(p preview.Preview) []Notice {
	if p.Desired.Running == nil {
		return nil // The component is not stopped.
	}

	var lines []string
	for _, want := range p.Desired.Rendered.Wants {
		kind := want.ID.GroupKind()
		_, stops := want.Switch() // Its kind has a field that stops it, such as the replicas.
		// An autoscaler has no pods of its own. But a ScaledObject with the reconcile policy once or if-absent cannot
		// be paused, so KEDA can scale its workload up again.
		if object.IsAutoscaler(kind) && !want.Policies.Reconcile.WritesOnce() {
			continue // It is paused if its workload is stopped.
		}

		// Every kind with a field that stops it counts, and so do DaemonSets and Pods.
		runsPods := stops || kind == object.DaemonSetKind || kind == object.PodKind
		// A patched object belongs to somebody else, and a Pod that runs once ends by itself.
		needsNoStop := want.IsPatch() || want.Policies.StatusHints.RunsOnce
		if runsPods && !want.Stopped && !needsNoStop {
			lines = append(lines, " "+want.ID.String())
		}
	}

	return noticePerLine(topicKeepsRunning, lines)
}

// withoutStopFields returns set without the fields that stopping and starting a component change, such as the replicas.
// They are no edits to warn of: whoever set these fields before gets them back.
func withoutStopFields(s *session.Access, change *decide.Change, set *fieldpath.Set) *fieldpath.Set {
	field, has := change.Switch() // This is the field that stops an object of this kind.
	_, wasStopped := s.OwnerLabels().StoppedAt(change.Live)
	usesSwitch := wasStopped || change.Stopped
	if !has || !usesSwitch {
		return set
	}
	return set.Difference(fieldpath.NewSet(fields.PathOf(field.Pointer), fields.PathOf(string(loss.WhenScaled))))
}
