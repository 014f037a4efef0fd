package overview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// urlGroup stands for the group of URLs that are no resources.
const urlGroup = "(URL)"

// permission is one verb on one resource, or on a URL.
type permission struct {
	group, resource string
	// name limits the permission to one object; empty for all.
	name string
	verb string
}

// permissionSet is what a role allows.
type permissionSet map[permission]bool

// allowedBy returns what the rules of a role allow, without the permissions that wider ones include.
func allowedBy(role any) permissionSet {
	all := permissionSet{}
	for _, rule := range jsonvalue.Items(jsonvalue.At(role, "rules")) {
		names := jsonvalue.Items(jsonvalue.At(rule, "resourceNames"))
		if len(names) == 0 {
			// A rule without resourceNames is for all objects.
			names = []any{""}
		}
		for _, verb := range jsonvalue.Items(jsonvalue.At(rule, "verbs")) {
			for _, url := range jsonvalue.Items(jsonvalue.At(rule, "nonResourceURLs")) {
				all[permission{group: urlGroup, resource: asText(url), verb: asText(verb)}] = true
			}
			for _, group := range jsonvalue.Items(jsonvalue.At(rule, "apiGroups")) {
				for _, resource := range jsonvalue.Items(jsonvalue.At(rule, "resources")) {
					for _, name := range names {
						all[permission{group: asText(group), resource: asText(resource), name: asText(name), verb: asText(verb)}] = true
					}
				}
			}
		}
	}

	widest := maps.Clone(all)
	maps.DeleteFunc(widest, func(p permission, _ bool) bool { return all.hasWider(p) })
	return widest
}

// hasWider reports whether another permission of the set includes one, by a wildcard or for all names.
func (s permissionSet) hasWider(p permission) bool {
	apiGroups := []string{p.group, "*"}
	resources := []string{p.resource, "*"}
	if p.group == urlGroup {
		// The API group "*" includes no URLs. But "/healthz*" includes each URL that begins that way.
		apiGroups = apiGroups[:1]
		for i := range len(p.resource) {
			resources = append(resources, p.resource[:i+1]+"*")
		}
	} else if _, sub, ok := strings.Cut(p.resource, "/"); ok {
		// "*/scale" includes the subresource "deployments/scale".
		resources = append(resources, "*/"+sub)
	}

	for _, group := range apiGroups {
		for _, resource := range resources {
			for _, name := range []string{p.name, ""} {
				for _, verb := range []string{p.verb, "*"} {
					if wider := (permission{group, resource, name, verb}); wider != p && s[wider] {
						return true
					}
				}
			}
		}
	}
	return false
}

// compareRoles returns what a role gains and loses, and what it keeps of the wider permissions that it loses.
func compareRoles(before, after any) (gained, lost, kept []grant) {
	was := allowedBy(before)
	is := allowedBy(after)

	plus := maps.Clone(is)
	minus := maps.Clone(was)
	narrowed := maps.Clone(is)
	maps.DeleteFunc(plus, func(p permission, _ bool) bool { return was[p] || was.hasWider(p) })
	maps.DeleteFunc(minus, func(p permission, _ bool) bool { return is[p] || is.hasWider(p) })
	maps.DeleteFunc(narrowed, func(p permission, _ bool) bool { return !was.hasWider(p) })
	return plus.grants(), minus.grants(), narrowed.grants()
}

// grants returns the set as texts such as "deployments, statefulsets in apps: get, list". The most powerful ones come
// first.
func (s permissionSet) grants() []grant {
	sorted := slices.SortedFunc(maps.Keys(s), func(a, b permission) int {
		return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.resource, b.resource),
			cmp.Compare(a.name, b.name), cmp.Compare(a.verb, b.verb))
	})

	// First collect the verbs of each resource, and then the resources of an API group that have the same verbs.
	var verbs, resources orderedGroups[permission]
	for _, p := range sorted {
		verbs.add(permission{group: p.group, resource: p.resource, name: p.name}, p.verb)
	}
	for _, p := range verbs.keys {
		resources.add(permission{group: p.group, name: p.name, verb: strings.Join(verbs.values[p], ", ")}, p.resource)
	}

	var all []grant
	for _, p := range resources.keys {
		for some := range slices.Chunk(resources.values[p], resourcesOfLine) {
			text := strings.Join(some, ", ")
			if p.name != "" {
				text += " named " + p.name
			}
			if p.group != "" && p.group != urlGroup {
				text += " in " + p.group
			}
			all = append(all, grant{
				text:  text + ": " + p.verb,
				count: len(some) * (strings.Count(p.verb, ", ") + 1),
				power: powerOf(p, some),
			})
		}
	}

	slices.SortStableFunc(all, func(a, b grant) int { return cmp.Compare(b.power, a.power) })
	return all
}

// resourcesOfLine is the number of resources that share a line.
const resourcesOfLine = 6

// powerOf ranks verbs on resources by how much a reviewer needs to see them. p has the API group, and all verbs joined
// by commas. Each weight exceeds the sum of the smaller ones.
func powerOf(p permission, resources []string) (power int) {
	verbs := strings.Split(p.verb, ", ")
	among := func(some []string, others ...string) bool {
		return slices.ContainsFunc(some, func(one string) bool { return slices.Contains(others, one) })
	}

	matters := func(resource string) bool { return !isHousekeeping(p.group, resource) }
	if !slices.ContainsFunc(resources, matters) {
		return 0
	}

	power = 1
	writes := among(verbs, "create", "update", "patch", "delete", "deletecollection", "*")
	if writes {
		power += 2
	}
	// The API groups of Kubernetes rank above those of operators.
	isKubernetesGroup := !strings.Contains(p.group, ".") || strings.HasSuffix(p.group, ".k8s.io")
	if isKubernetesGroup {
		power++
	}

	// With these, the holder can get further permissions: through RBAC, or through the credentials of others.
	mayGainRights := p.group == "*" || p.group == rbacGroup || among(verbs, "escalate", "bind", "impersonate")
	reachesCredentials := p.group == "" &&
		among(resources, "*", "secrets", "pods/exec", "nodes/proxy", "serviceaccounts/token")
	if mayGainRights || reachesCredentials {
		power += 4
	}
	return power
}

// isHousekeeping reports whether nearly every operator writes a resource, to report its work or to elect a leader.
func isHousekeeping(group, resource string) bool {
	return slices.Contains([]string{"/events", "events.k8s.io/events", "coordination.k8s.io/leases"}, group+"/"+resource)
}
