package migrate

import (
	"slices"
	"strings"
)

// waitForAddress is the argument of the provider that waits for Services as Helm does.
const waitForAddress = `ready_when = { Service = "object.spec.type != 'LoadBalancer' || ` +
	`has(object.spec.externalIPs) || has(object.status.loadBalancer.ingress)" }`

// loadBalancerNotes returns one note if code reads the address of a load balancer. Helm waits for that address, but a
// component does not. The user would only notice in a new cluster, because an installed release has its address.
func loadBalancerNotes(modules []*module, converted []*release) []Note {
	if !slices.ContainsFunc(converted, func(r *release) bool { return r.waitCondition() != never }) {
		return nil // No release has waited, so nothing changes.
	}

	for _, m := range modules {
		for _, s := range m.sites() {
			for _, p := range pathsFrom(s.argument.Expr, "data") {
				if !s.readsLoadBalancer(p) {
					continue
				}
				r := report{subject: "data." + p.name(1) + "." + p.name(2)}
				r.note(s.positionOf(p), "Unlike helm_release, a component does not wait for the address of a load balancer, so a first installation can fail here. "+
					"The following line makes all components wait, and time out if a load balancer gets no address. "+
					`Add it to provider "component": %s`, waitForAddress)
				return r.notes
			}
		}
	}
	return nil
}

// readsLoadBalancer reports whether a path data.TYPE.NAME in an argument leads to the load balancer of a Service.
func (s site) readsLoadBalancer(p path) bool {
	isService := p.name(1) == "kubernetes_service" || p.name(1) == "kubernetes_service_v1"
	if !isService || s.argument.Name == "depends_on" { // depends_on reads no value.
		return false
	}

	if attributes := strings.Split(p.names(), "."); len(attributes) > 3 {
		return attributes[3] == "status" // The status has nothing but the load balancer.
	}

	// The path ends at the data source, as in a local value or a for expression. Then it is enough that the module
	// names the attribute somewhere.
	return slices.ContainsFunc(s.module.files, func(f *file) bool {
		return strings.Contains(f.source, ".load_balancer")
	})
}
