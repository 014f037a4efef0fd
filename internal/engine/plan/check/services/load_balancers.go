package services

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// LostLoadBalancers names the Services whose load balancers the apply ends. A cloud releases the address with its
// load balancer, and a revert does not bring it back.
//
// unwanted are the live objects with the reconcile policy absent.
func LostLoadBalancers(ctx context.Context, f notice.Findings, unwanted []*unstructured.Unstructured) (notices []notice.Notice) {
	base := f.Preview.Baseline
	switch {
	case f.Replaced && base.Record == nil:
		// The record of the replaced component is lost, and the next case needs it.
		return unrecordedLoadBalancers(ctx, f)
	case f.Replaced:
		// A replacement deletes the Services of the old component, also those that the new one has.
		return deletedLoadBalancers(f, leave.InDestroy(base.Record.Inventory), notice.ServiceReplaced)
	case base.CreateFindsRecord() && !record.IsComplete(base.Record):
		return nil // Nobody uses the address of a failed first installation yet.
	}

	for _, change := range f.Changes {
		switch {
		case !traffic.HasLoadBalancer(change.Live):
			// The object is no Service whose load balancer has an address.
		case change.Action() == decide.Recreate:
			notices = append(notices, notice.LoadBalancerEnds(change.ID, notice.ServiceRecreated))
		case getsAnotherType(f, change):
			notices = append(notices, notice.LoadBalancerEnds(change.ID, notice.ServiceRetyped))
		}
	}

	for _, live := range unwanted {
		if traffic.HasLoadBalancer(live) {
			notices = append(notices, notice.LoadBalancerEnds(object.IDOf(live), notice.ServiceDeleted))
		}
	}

	// While the names of objects are unknown, a Service that seems to be removed may stay.
	if f.Preview.Planned.UnknownNames {
		return notices
	}
	return append(notices, deletedLoadBalancers(f, f.Removals, notice.ServiceDeleted)...)
}

// deletedLoadBalancers names the Services with a load balancer that the removals delete.
func deletedLoadBalancers(f notice.Findings, removals leave.Fates, why notice.BalancerEnd) (notices []notice.Notice) {
	for _, removal := range removals {
		if !removal.Stays() && traffic.HasLoadBalancer(f.Live[removal.Item.ID]) {
			notices = append(notices, notice.LoadBalancerEnds(removal.Item.ID, why))
		}
	}
	return notices
}

// getsAnotherType reports whether the update of a load balancer is known to change its type. The placeholder of an
// unknown variable is not a type.
func getsAnotherType(f notice.Findings, change *decide.Change) bool {
	switch traffic.TypeOf(send.ContentAfter(change)) {
	case corev1.ServiceTypeClusterIP, corev1.ServiceTypeNodePort, corev1.ServiceTypeExternalName:
		return true
	case "":
		// The manifest sets no type. Somebody may have exposed the Service with kubectl patch, which the update undoes.
		return !send.KeepsField(f.Access, change, fields.PathOf("/spec/type"))
	default:
		return false
	}
}

// unrecordedLoadBalancers names the load balancers of a replaced component whose record is lost. The new manifests
// stand in for its inventory. Each Service is read by name, because such a plan has listed no objects.
func unrecordedLoadBalancers(ctx context.Context, f notice.Findings) (notices []notice.Notice) {
	for _, change := range f.Changes {
		isReplacedService := traffic.IsService(change.ID) && change.Action() == decide.Create
		outlivesComponent := record.ItemOf(change.Want).DeletePolicy.Orphans(true)
		if !isReplacedService || outlivesComponent {
			continue
		}

		// The dry run reports an object that cannot be read.
		live, _ := f.Access.Get(ctx, change.Type, change.ID)
		if traffic.HasLoadBalancer(live) {
			notices = append(notices, notice.LoadBalancerEnds(change.ID, notice.ServiceReplaced))
		}
	}
	return notices
}
