package check

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// lostLoadBalancers names the Services whose load balancers the apply ends. A cloud releases the address with its
// load balancer, and a revert does not bring it back.
func lostLoadBalancers(ctx context.Context, f *findings) (notices []notice.Notice) {
	base := f.request.Preview.Baseline
	switch {
	case f.request.Replaced && base.Record == nil:
		// The record of the replaced component is lost, and the next case needs it.
		return f.unrecordedLoadBalancers(ctx)
	case f.request.Replaced:
		// A replacement deletes the Services of the old component, also those that the new one has.
		return f.deletedLoadBalancers(leave.InDestroy(base.Record.Inventory), notice.ServiceReplaced)
	case base.CreateFindsRecord() && !record.IsComplete(base.Record):
		return nil // Nobody uses the address of a failed first installation yet.
	}

	for _, change := range f.changeSet.Changes {
		switch {
		case !traffic.HasLoadBalancer(change.Live):
			// The object is no Service whose load balancer has an address.
		case change.Action() == decide.Recreate:
			notices = append(notices, notice.LoadBalancerEnds(change.ID, notice.ServiceRecreated))
		case f.getsAnotherType(change):
			notices = append(notices, notice.LoadBalancerEnds(change.ID, notice.ServiceRetyped))
		}
	}

	// The unwanted objects have the reconcile policy absent.
	for _, unwanted := range f.unwanted.deleted {
		if traffic.HasLoadBalancer(unwanted.Live) {
			notices = append(notices, notice.LoadBalancerEnds(unwanted.Removal.Item.ID, notice.ServiceDeleted))
		}
	}

	// While the names of objects are unknown, a Service that seems to be removed may stay.
	if f.request.Preview.Planned.UnknownNames {
		return notices
	}
	return append(notices, f.deletedLoadBalancers(f.changeSet.Removals, notice.ServiceDeleted)...)
}

// deletedLoadBalancers names the Services with a load balancer that the removals delete.
func (f *findings) deletedLoadBalancers(removals leave.Fates, why notice.BalancerEnd) (notices []notice.Notice) {
	for _, removal := range removals {
		if !removal.Stays() && traffic.HasLoadBalancer(f.live[removal.Item.ID]) {
			notices = append(notices, notice.LoadBalancerEnds(removal.Item.ID, why))
		}
	}
	return notices
}

// getsAnotherType reports whether the update of a load balancer is known to change its type. The placeholder of an
// unknown variable is not a type.
func (f *findings) getsAnotherType(change *decide.Change) bool {
	switch traffic.TypeOf(send.ContentAfter(change)) {
	case corev1.ServiceTypeClusterIP, corev1.ServiceTypeNodePort, corev1.ServiceTypeExternalName:
		return true
	case "":
		// The manifest sets no type. Somebody may have exposed the Service with kubectl patch, which the update undoes.
		return !send.KeepsField(f.checker.Access, change, fields.PathOf("/spec/type"))
	default:
		return false
	}
}

// unrecordedLoadBalancers names the load balancers of a replaced component whose record is lost. The new manifests
// stand in for its inventory. Each Service is read by name, because such a plan has listed no objects.
func (f *findings) unrecordedLoadBalancers(ctx context.Context) (notices []notice.Notice) {
	for _, change := range f.changeSet.Changes {
		isReplacedService := traffic.IsService(change.ID) && change.Action() == decide.Create
		outlivesComponent := record.ItemOf(change.Want).DeletePolicy.Orphans(true)
		if !isReplacedService || outlivesComponent {
			continue
		}

		// The dry run reports an object that cannot be read.
		live, _ := f.checker.Access.Get(ctx, change.Type, change.ID)
		if traffic.HasLoadBalancer(live) {
			notices = append(notices, notice.LoadBalancerEnds(change.ID, notice.ServiceReplaced))
		}
	}
	return notices
}
