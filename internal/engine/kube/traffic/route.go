package traffic

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Route is what one port of a Service demands of a pod.
type Route struct {
	Selector map[string]string
	// Target has no name if the targetPort is a number, which a pod need not declare.
	Target Port
	// name and number identify the port of the Service.
	name, number string
}

// RoutesOf returns a route for each port of a Service, or none if it selects no pods. A headless Service has one
// route, because its clients choose the port.
func RoutesOf(service map[string]any) (routes []Route) {
	selector := labelsAt(service, "spec", "selector")
	if len(selector) == 0 || TypeOf(service) == corev1.ServiceTypeExternalName {
		return nil
	}
	if IsHeadless(service) {
		return []Route{{Selector: selector}}
	}
	jsonvalue.EachMap(jsonvalue.At(service, "spec", "ports"), func(port map[string]any) {
		routes = append(routes, Route{
			Selector: selector,
			Target:   portIn(port, "targetPort"),
			name:     textAt(port, "name"),
			number:   object.LeafText(port["port"]),
		})
	})
	return routes
}

// Reaches reports whether at least one of the pods gets the traffic of the route while it is ready.
func (r Route) Reaches(pods ...Pod) bool {
	return slices.ContainsFunc(pods, func(pod Pod) bool {
		for key, wanted := range r.Selector {
			if value, has := pod.Labels[key]; !has || value != wanted {
				return false
			}
		}
		// A numeric targetPort reaches any pod, but a named one only the pods that declare it.
		return r.Target.Name == "" || slices.Contains(pod.Ports, r.Target)
	})
}

// AnyPort returns the route with only its selector.
func (r Route) AnyPort() Route { return Route{Selector: r.Selector} }

// Switch is a route before and after an update of its Service.
type Switch struct{ From, To Route }

// DemandsMore reports whether the update can drop a pod that stays as it is.
func (s Switch) DemandsMore() bool { return !s.To.Reaches(s.From.Minimum()) }

// DemandsLess reports whether the update can send traffic to an unchanged pod that got none before.
func (s Switch) DemandsLess() bool { return !s.From.Reaches(s.To.Minimum()) }

// Minimum returns a pod that has only what the route demands.
func (r Route) Minimum() Pod { return Pod{Labels: r.Selector, Ports: []Port{r.Target}} }

// SwitchesOf pairs the ports that a Service has before and after an update, by number and protocol, or else by name.
func SwitchesOf(before, after map[string]any) (switches []Switch) {
	former := RoutesOf(before)
	next := RoutesOf(after)
	if len(former) == 0 || len(next) == 0 {
		return nil // The Service selects no pods before or after the update.
	}

	for _, from := range former {
		i := slices.IndexFunc(next, func(to Route) bool {
			return to.number == from.number && to.Target.Protocol == from.Target.Protocol
		})
		if i < 0 && from.name != "" {
			i = slices.IndexFunc(next, func(to Route) bool { return to.name == from.name })
		}
		if i >= 0 {
			switches = append(switches, Switch{From: from, To: next[i]})
		}
	}

	if len(switches) == 0 {
		// The Service keeps none of its ports, so only its selectors can be compared.
		return []Switch{{From: former[0].AnyPort(), To: next[0].AnyPort()}}
	}
	return switches
}
