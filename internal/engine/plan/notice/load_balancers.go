package notice

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

var topicLoadBalancers = &topic{
	title:  "{n} {Service|Services} of component {component} will lose {its load balancer|their load balancers}",
	threat: threat.Outage,
	closing: " The address of a load balancer is lost unless you have reserved it. " +
		"If clients or DNS records use it, reserve it with your cloud provider first, or revert the change.",
	complete: true,
}

// BalancerEnd says why a Service loses its load balancer.
type BalancerEnd string

// These end a load balancer.
const (
	ServiceDeleted   BalancerEnd = "it is deleted"
	ServiceRecreated BalancerEnd = "it is deleted and recreated"
	ServiceRetyped   BalancerEnd = "it gets another type"
	ServiceReplaced  BalancerEnd = "the replacement of the component deletes it"
)

// LoadBalancerEnds names a Service that loses its load balancer.
func LoadBalancerEnds(id object.ID, why BalancerEnd) Notice {
	return noticeAbout(topicLoadBalancers, id.String(), string(why))
}

// ReplacedLoadBalancers names the load balancers that end because their component gets another name, namespace or
// cluster. It goes by the state if a Service cannot be read.
func ReplacedLoadBalancers(
	ctx context.Context, s *session.Access, id component.Identity, prior record.Prior,
) []fault.Warning {
	ctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
	defer cancel()

	var notices []Notice
	for _, item := range prior.Items() {
		if !traffic.IsService(item.ID) {
			continue
		}

		// A Service keeps its load balancer if it is orphaned, or moves to another component of the run.
		if leave.ByPolicy(item, true).Stays() || prior.Private.MovesTo[item.Key] != "" {
			continue
		}

		recorded, _ := object.DecodeCanonical(item.Planned) // An object that was never applied has no text.
		ends := traffic.TypeOf(recorded) == corev1.ServiceTypeLoadBalancer
		// If the cluster answers, the live Service decides. A load balancer without an address has nothing to lose.
		if s.Cluster != nil {
			if live, err := observe.GetItem(ctx, s, &item); err == nil {
				ends = traffic.HasLoadBalancer(live)
			}
		}

		if ends {
			notices = append(notices, LoadBalancerEnds(item.ID, ServiceReplaced))
		}
	}
	return Warnings(id.String(), notices)
}
