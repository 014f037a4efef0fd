package decide

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// NeedsWait reports whether the apply waits until an object is ready. With wait = "Applied", it
// waits only for types, which other objects need, for objects that are deleted once they are ready, and for
// Helm hooks. It does not wait for shared CRDs, which are up to their owner. In a stopped
// component, it does not wait for objects that need pods.
func NeedsWait(c component.Component, change *Change) bool {
	kind := change.ID.GroupKind()
	// An APIService or a KEDA ScaledObject may never become ready while the component has no pods.
	needsPods := kind == object.APIServiceKind || kind == object.ScaledObjectKind
	isSharedCRD := change.SharedWith() != ""
	if isSharedCRD || (c.Stopped && needsPods) {
		return false
	}

	// These need the wait even with wait = "Applied". RunsOnce is set for hooks.
	isPurged := change.Policies.PurgeOrder != nil
	if object.BringsTypes(change.ID) || isPurged || change.Policies.StatusHints.RunsOnce {
		return true
	}

	// In a stopped component, the apply waits only for the workloads that it stops, until their pods have ended.
	return c.Wait != component.WaitApplied && (!c.Stopped || change.Stopped)
}
