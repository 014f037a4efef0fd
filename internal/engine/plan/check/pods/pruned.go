package pods

import (
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// prunedRequirementsOf returns the Secrets, ConfigMaps and accounts that the apply prunes, although the pods of a
// workload require them. For example, the user sets existingSecret to the Secret that the chart has rendered so far.
// The running pods do not notice, so the apply succeeds.
func (c *checker) prunedRequirementsOf(p preview.Preview, change *decide.Change) (ids []object.ID) {
	_, isWorkload := object.PodTemplateAt(change.ID.GroupKind())
	// A Job or a Pod (a task) does not keep starting new pods.
	isLastingOwnWorkload := isWorkload && !change.IsTask() && !change.IsOwnedByOthers()
	if !isLastingOwnWorkload || len(c.pruned) == 0 {
		return nil
	}

	// A stopped or paused workload needs them later. PodOf returns nil for such a one, so it gets a started copy.
	started := change.Object.DeepCopy()
	for _, field := range []string{"replicas", "suspend", "paused"} {
		unstructured.RemoveNestedField(started.Object, "spec", field)
	}

	pod := object.PodOf(started)
	if pod == nil {
		return nil
	}

	pod.Namespace = change.ID.Namespace
	for _, required := range requirementsOf(pod, c.changes, p.Inputs.Values) {
		// To start with an empty volume, users stop the workload and remove its PVC.
		isEmptiedOnPurpose := required.ID.GroupKind() == object.PVCKind && object.PodOf(change.Object) == nil
		if c.pruned[required.ID] && !isEmptiedOnPurpose {
			ids = append(ids, required.ID)
		}
	}
	return ids
}

// prunedReasons names the pruned requirements of a trial that no other component provides.
func (c *checker) prunedReasons(t *trial) (reasons []string) {
	for _, id := range t.pruned {
		if !c.othersProvide(id) {
			reasons = append(reasons, "the apply deletes "+id.String()+". To keep it, first run:",
				fault.OrphanCommand(id, c.Access.Options.AnnotationPrefix))
		}
	}
	return reasons
}

// prunedBy returns the existing objects that leave the manifests and are deleted. No annotation saves one that is
// terminating.
func prunedBy(f Input) map[object.ID]bool {
	pruned := f.ExistingRemovals.Deleted()
	maps.DeleteFunc(pruned, func(id object.ID, _ bool) bool {
		return f.Live[id] == nil || f.Live[id].GetDeletionTimestamp() != nil
	})
	return pruned
}
