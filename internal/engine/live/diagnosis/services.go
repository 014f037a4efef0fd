package diagnosis

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// serviceLines names the Services that select an unready workload, and have no ready pod on any port. The lines are in
// the past tense, because a rollback may follow.
func (f *Descendants) serviceLines(u Unready) (lines []string) {
	if !f.knowsPods || u.Live == nil {
		// Without the list of pods, every Service would look down. A missing object has no template to select.
		return nil
	}

	// The template counts, too, because the workload may have no pod at all.
	var own, ready []traffic.Pod
	if traffic.IsWorkload(u.ID) {
		own = append(own, traffic.TemplateOf(u.ID, u.Live.Object))
	}
	for _, pod := range f.PodsOf(u.UID) {
		own = append(own, traffic.PodOf(pod))
	}
	// Any pod of the namespace can serve, such as one of the former revision.
	for _, pod := range f.pods {
		if traffic.IsReady(pod) {
			ready = append(ready, traffic.PodOf(pod))
		}
	}

	for _, service := range u.Services {
		// Readiness does not tell whether a Service is down if it also sends traffic to unready pods, or is headless.
		servesUnready := jsonvalue.At(service.Object, "spec", "publishNotReadyAddresses") == true
		if service.GetNamespace() != u.ID.Namespace || traffic.IsHeadless(service.Object) || servesUnready {
			continue
		}

		// A route is the Service's selector with one target port. The selector alone ties the Service to the workload,
		// even if the workload lacks a named port. But a pod only serves a named port if it declares that.
		routes := traffic.RoutesOf(service.Object)
		selects := slices.ContainsFunc(routes, func(route traffic.Route) bool { return route.AnyPort().Reaches(own...) })
		serves := slices.ContainsFunc(routes, func(route traffic.Route) bool { return route.Reaches(ready...) })
		if selects && !serves {
			lines = append(lines, fmt.Sprintf("   %s was down when the wait ended: it had no ready pod.", object.IDOf(service)))
		}
	}
	slices.Sort(lines)
	return lines
}
