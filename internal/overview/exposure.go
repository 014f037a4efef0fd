package overview

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// exposure is an object that may let traffic into the cluster.
type exposure struct {
	states
	// verb is what the apply does. It tells adopted and patched objects from new ones, although the state has none of
	// them. A patch only has some fields of another owner's object, so those that it omits have no defaults.
	verb Verb
}

// exposureOf says how an object changes what can be reached from outside. It is empty if nothing changes.
func (c Change) exposureOf(key string) string {
	describe := exposingKinds[groupKindOf(key)]
	if describe == nil || c.Unknown[key] || slices.Contains(c.Staying, key) {
		// The kind exposes nothing, the content is known only at apply, or the object is orphaned and stays as it is.
		return ""
	}

	e := exposure{c.statesOf(key), c.Entries[key].Verb}
	switch text := describe(e); {
	case text == "":
		return ""
	case e.hideValues:
		// With plan_details = "fields", only say "added", "changed" or "removed".
		return e.states.changeVerb()
	case e.after == nil:
		return text + " (deleted)"
	case e.before == nil && e.verb != Adopted && e.verb != Patched:
		// An adopted or patched object is new to the state, but exists in the cluster.
		return text + " (new)"
	default:
		return text
	}
}

// exposingKinds has the kinds that can let traffic in, each with the function that describes its change.
var exposingKinds = map[string]func(exposure) string{
	"Service":                             exposure.describeService,
	"Ingress.networking.k8s.io":           func(e exposure) string { return e.describeListChange(ingressHosts) },
	"HTTPRoute.gateway.networking.k8s.io": func(e exposure) string { return e.describeListChange(e.routeHosts) },
}

func groupKindOf(key string) string {
	groupKind, _, _ := strings.Cut(key, "/")
	return groupKind
}

// isExposureField reports whether the line about access to an object describes the change of a field.
func isExposureField(key, path string) bool {
	return exposingKinds[groupKindOf(key)] != nil && exposureField.MatchString(path)
}

var exposureField = regexp.MustCompile(`^\.spec\.(type|loadBalancerSourceRanges|hostnames|rules\[\d+\]\.host)$`)

const loadBalancer = "LoadBalancer"

// describeService describes the type of a Service, and the source ranges of a load balancer. It is empty if the change
// does not affect access from outside.
func (e exposure) describeService() string {
	from := e.serviceType(e.before)
	to := e.serviceType(e.after)
	change, differs := diff.Between(from, to)

	// If the user adds the type to ignore_fields, the update leaves it as it is.
	keepsType := !differs || (from != nil && isIgnored(to))
	if keepsType {
		if ranges := e.describeListChange(e.sourceRanges); ranges != "" && mayBeLoadBalancer(to) {
			return "source ranges " + ranges
		}
		return ""
	}
	if !mayBeExternal(from) && !mayBeExternal(to) {
		return ""
	}

	// If only one side has a type, as for a new or deleted Service, the other adds an empty text.
	text := "type " + asText(change.Before) + asText(change.After)
	if from != nil && to != nil {
		text = "type " + asText(change.Before) + " -> " + asText(change.After)
	}
	if e.after == nil || !mayBeLoadBalancer(change.After) {
		return text
	}

	// The Service may become a load balancer, so say who can reach it.
	ranges := e.sourceRanges(e.after)
	if changed, differs := diff.Between(e.sourceRanges(e.before), ranges); differs {
		// The comparison hides new ranges that could reveal masked former ones.
		ranges = jsonvalue.Items(changed.After)
	}
	// The list is empty for a patch that does not set the ranges. They are unknown then.
	switch {
	case len(ranges) > 0 && ranges[0] != anySource:
		text += ", source ranges " + joinFitting(onlyIn(ranges, nil), itemWidth/2)
	case len(ranges) > 0 && change.After == loadBalancer:
		// Only say this of a type that is known: a masked one may be ClusterIP.
		text += ", no source ranges"
	}
	return text
}

// mayBeExternal reports whether a type of Service is reachable from outside, or is masked.
func mayBeExternal(serviceType any) bool {
	return serviceType == loadBalancer || serviceType == "NodePort" || isMask(serviceType)
}

// mayBeLoadBalancer reports whether source ranges can have an effect. The type is nil if a patch does not set it.
func mayBeLoadBalancer(serviceType any) bool {
	return serviceType == loadBalancer || serviceType == nil || isMask(serviceType)
}

// serviceType returns the type of a Service, its mask, or the default. It is nil if the Service does not exist, or if a
// patch does not set the type.
func (e exposure) serviceType(service any) any {
	if given := maskedAt(service, "spec", "type"); asText(given) != "" {
		return given
	}
	if service == nil || e.verb == Patched {
		return nil
	}
	return "ClusterIP"
}

// These stand for a list that restricts nothing.
const (
	anySource    = "any address"
	anyHost      = "any host"
	gatewayHosts = "all hosts of its Gateway"
)

// sourceRanges returns the addresses that a load balancer accepts. Without the field, Kubernetes reads an annotation.
func (e exposure) sourceRanges(service any) []any {
	if ranges := listAt(service, "spec", "loadBalancerSourceRanges"); len(ranges) > 0 {
		return ranges
	}

	annotation := maskedAt(service, "metadata", "annotations", "service.beta.kubernetes.io/load-balancer-source-ranges")
	if isMask(annotation) {
		return []any{annotation}
	}

	var ranges []any
	for cidr := range strings.FieldsSeq(strings.ReplaceAll(asText(annotation), ",", " ")) {
		ranges = append(ranges, cidr)
	}
	return e.orDefault(service, ranges, anySource)
}

// routeHosts returns the hosts of an HTTPRoute. Without any, it answers for all hosts of its Gateway.
func (e exposure) routeHosts(route any) []any {
	return e.orDefault(route, listAt(route, "spec", "hostnames"), gatewayHosts)
}

// orDefault returns a list, or the text that says what an empty one means. There is no default for an object that does
// not exist, or for a patch, which leaves an omitted list as it is.
func (e exposure) orDefault(object any, list []any, byDefault string) []any {
	if len(list) > 0 || object == nil || e.verb == Patched {
		return list
	}
	return []any{byDefault}
}

// ingressHosts returns the hosts of an Ingress. A rule without a host, and a default backend, answer for any host.
func ingressHosts(ingress any) []any {
	var hosts []any
	for _, rule := range listAt(ingress, "spec", "rules") {
		host := maskedAt(rule, "host")
		if asText(host) == "" {
			host = anyHost
		}
		hosts = append(hosts, host)
	}
	if jsonvalue.At(ingress, "spec", "defaultBackend") != nil {
		hosts = append(hosts, anyHost)
	}
	return hosts
}

// describeListChange names the items that a list gains and loses. For a new or deleted object, it names all of them.
func (e exposure) describeListChange(listOf func(object any) []any) string {
	// The comparison hides the items of one side that could reveal masked ones of the other.
	change, _ := diff.Between(listOf(e.before), listOf(e.after))
	from := jsonvalue.Items(change.Before)
	to := jsonvalue.Items(change.After)
	gained := onlyIn(to, from)
	lost := onlyIn(from, to)

	switch {
	case len(gained)+len(lost) == 0:
		return ""
	case e.before == nil || e.after == nil:
		return joinFitting(slices.Concat(gained, lost), itemWidth-len(parseKey(e.key).kind+parseKey(e.key).name))
	case slices.ContainsFunc(to, isIgnored):
		// The update leaves the items in ignore_fields as they are, so a former item may well remain.
		gained = onlyIn(slices.DeleteFunc(to, isIgnored), from)
		lost = nil
	}

	var parts []string
	for _, items := range [][]string{phrase.Indented("+ ", gained), phrase.Indented("- ", lost)} {
		if len(items) > 0 {
			parts = append(parts, joinFitting(items, itemWidth/2))
		}
	}
	return strings.Join(parts, "; ")
}

// onlyIn returns the items of a list that another one lacks, as texts and without repetition. It compares secret items
// by their real values, but returns their placeholders.
func onlyIn(list, other []any) []string {
	known := map[string]bool{}
	printed := map[string]bool{}
	for _, item := range other {
		known[asText(diff.Reveal(item))] = true
	}

	var texts []string
	for _, item := range list {
		if text := asText(item); !known[asText(diff.Reveal(item))] && !printed[text] {
			texts = append(texts, text)
			printed[text] = true
		}
	}
	return texts
}

// isIgnored reports whether a value is the mask of ignore_fields. An update leaves such a field as it is.
func isIgnored(value any) bool {
	text, _ := value.(string)
	return strings.HasPrefix(text, "(ignored ")
}

// isMask reports whether a value stands for another one: a secret, or a field in ignore_fields.
func isMask(value any) bool { return diff.IsHidden(value) || isIgnored(value) }

// maskedAt returns the value at a path. If a mask replaces a map on the way, such as all of "spec", it returns that
// mask.
func maskedAt(value any, path ...string) any {
	if len(path) == 0 || isMask(value) {
		return value
	}
	return maskedAt(jsonvalue.At(value, path[0]), path[1:]...)
}

// listAt returns the items of a list. If the list is masked as a whole, the mask is its only item.
func listAt(value any, path ...string) []any {
	list := maskedAt(value, path...)
	if isMask(list) {
		return []any{list}
	}
	return jsonvalue.Items(list)
}

// exposures collects the lines about access from outside. Services come first, because a long part loses its end.
type exposures struct {
	services, routes []string
	// opened are those of the lines that may let more traffic in.
	opened []string
}

// add notes how an object changes the access from outside. It reports whether the object gets a line.
func (x *exposures) add(c Change, key string) bool {
	text := c.exposureOf(key)
	if text == "" {
		return false
	}

	line := c.shortName(key) + ": " + text
	if parseKey(key).kind == "Service" {
		x.services = append(x.services, line)
	} else {
		x.routes = append(x.routes, line)
	}

	// A deleted object opens nothing.
	if c.After[key] != "" && !onlyCloses.MatchString(text) {
		x.opened = append(x.opened, line)
	}
	return true
}

// onlyCloses matches a Service that becomes internal, and a list of hosts or addresses that only loses items.
var onlyCloses = regexp.MustCompile(`^(source ranges )?- |-> ClusterIP$`)

func (x *exposures) lines() []string {
	return phrase.Titled("External access:", slices.Concat(x.services, x.routes))
}
