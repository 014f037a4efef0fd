package decide

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// FixedReplicas returns the replicas of a manifest. fixed is false unless the component keeps its own workload at
// that number. It does not for a hook, for an object that is written only once, or if the replicas are ignored.
func (c *Change) FixedReplicas() (replicas int64, fixed bool) {
	isHook := c.Hook != nil
	// UnlessExists is for an object that the templates omit once it exists.
	writtenOnce := c.UnlessExists || c.Policies.Reconcile.WritesOnce()
	if c.IsOwnedByOthers() || isHook || writtenOnce || Ignores(c.Want, loss.Replicas) {
		return 0, false
	}
	return object.ReplicasOf(c.Object.Object)
}
