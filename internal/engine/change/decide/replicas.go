package decide

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// FixedReplicas returns the replicas of a manifest. fixed says whether the component keeps the workload at that
// number. It is false for a workload of others, for a hook, for one that is written only once, and for ignored replicas.
func (c *Change) FixedReplicas() (replicas int64, fixed bool) {
	isHook := c.Hook != nil
	// UnlessExists is for an object that the templates omit once it exists.
	writtenOnce := c.UnlessExists || c.Policies.Reconcile.WritesOnce()
	if c.IsOwnedByOthers() || isHook || writtenOnce || Ignores(c.Want, loss.Replicas) {
		return 0, false
	}
	return object.ReplicasOf(c.Object.Object)
}
