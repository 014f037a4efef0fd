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
	// verb tells adopted and patched objects from new ones. The fields that a patch omits have no defaults.
	verb Verb
}

// exposureOf says how an object changes what can be reached from outside. It is empty if nothing changes.
func (c Change) exposureOf(key string) string {
	describe := exposingKinds[groupKindOf(key)]
	if describe == nil || c.Unknown[key] || slices.Contains(c.Staying, key) {
		return ""
	}
	e := exposure{c.statesOf(key), ParseEntry(c.Entries[key]).Verb}
	switch text := describe(e); {
	case text == "":
		return ""
	case e.noValues:
		return e.states.verb()
	case e.after == nil:
		return text + " (deleted)"
	case e.before == nil && e.verb != Adopted && e.verb != Patched:
		return text + " (new)"
	default:
		return text
	}
}

var exposingKinds = map[string]func(exposure) string{
	"Service":                             exposure.service,
	"Ingress.networking.k8s.io":           func(e exposure) string { return e.difference(ingressHosts) },
	"HTTPRoute.gateway.networking.k8s.io": func(e exposure) string { return e.difference(e.routeHosts) },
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

// service describes the type of a Service, and the source ranges of a load balancer.
func (e exposure) service() string {
	from := e.serviceType(e.before)
	to := e.serviceType(e.after)
	change, differs := diff.Between(from, to)
	keepsType := !differs || (from != nil && isIgnored(to))
	if keepsType {
		if ranges := e.difference(e.sourceRanges); ranges != "" && mayBalance(to) {
			return "source ranges " + ranges
		}
		return ""
	}
	if !mayBeExternal(from) && !mayBeExternal(to) {
		return ""
	}
	text := "type " + plain(change.Before) + plain(change.After)
	if from != nil && to != nil {
		text = "type " + plain(change.Before) + " -> " + plain(change.After)
	}
	if e.after == nil || !mayBalance(change.After) {
		return text
	}
	ranges := e.sourceRanges(e.after)
	if changed, differs := diff.Between(e.sourceRanges(e.before), ranges); differs {
		ranges = jsonvalue.Items(changed.After)
	}
	switch {
	case len(ranges) > 0 && ranges[0] != anySource:
		text += ", source ranges " + fitting(onlyIn(ranges, nil), itemWidth/2)
	case len(ranges) > 0 && change.After == loadBalancer:
		text += ", no source ranges"
	}
	return text
}

func mayBeExternal(serviceType any) bool {
	return serviceType == loadBalancer || serviceType == "NodePort" || isMask(serviceType)
}

// mayBalance reports whether source ranges can have an effect. A patch may have no type.
func mayBalance(serviceType any) bool {
	return serviceType == loadBalancer || serviceType == nil || isMask(serviceType)
}

func (e exposure) serviceType(service any) any {
	if given := maskedAt(service, "spec", "type"); plain(given) != "" {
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
	for cidr := range strings.FieldsSeq(strings.ReplaceAll(plain(annotation), ",", " ")) {
		ranges = append(ranges, cidr)
	}
	return e.orDefault(service, ranges, anySource)
}

func (e exposure) routeHosts(route any) []any {
	return e.orDefault(route, listAt(route, "spec", "hostnames"), gatewayHosts)
}

func (e exposure) orDefault(object any, list []any, byDefault string) []any {
	if len(list) > 0 || object == nil || e.verb == Patched {
		return list
	}
	return []any{byDefault}
}

func ingressHosts(ingress any) []any {
	var hosts []any
	for _, rule := range listAt(ingress, "spec", "rules") {
		host := maskedAt(rule, "host")
		if plain(host) == "" {
			host = anyHost
		}
		hosts = append(hosts, host)
	}
	if jsonvalue.At(ingress, "spec", "defaultBackend") != nil {
		hosts = append(hosts, anyHost)
	}
	return hosts
}

// difference names the items that a list gains and loses. For a new or deleted object, it names all of them.
func (e exposure) difference(listOf func(object any) []any) string {
	change, _ := diff.Between(listOf(e.before), listOf(e.after))
	from := jsonvalue.Items(change.Before)
	to := jsonvalue.Items(change.After)
	gained := onlyIn(to, from)
	lost := onlyIn(from, to)
	switch {
	case len(gained)+len(lost) == 0:
		return ""
	case e.before == nil || e.after == nil:
		return fitting(slices.Concat(gained, lost), itemWidth-len(idOf(e.key).kind+idOf(e.key).name))
	case slices.ContainsFunc(to, isIgnored):
		gained = onlyIn(slices.DeleteFunc(to, isIgnored), from)
		lost = nil
	}
	var parts []string
	for _, items := range [][]string{phrase.Indented("+ ", gained), phrase.Indented("- ", lost)} {
		if len(items) > 0 {
			parts = append(parts, fitting(items, itemWidth/2))
		}
	}
	return strings.Join(parts, "; ")
}

// onlyIn returns the items of a list that another one lacks, as texts and without repetition.
func onlyIn(list, other []any) []string {
	known := map[string]bool{}
	printed := map[string]bool{}
	for _, item := range other {
		known[plain(diff.Reveal(item))] = true
	}
	var texts []string
	for _, item := range list {
		if text := plain(item); !known[plain(diff.Reveal(item))] && !printed[text] {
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

func isMask(value any) bool { return diff.IsHidden(value) || isIgnored(value) }

// maskedAt returns the value at a path, or the mask that replaces it together with its neighbours.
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

// add reports whether an object gets a line.
func (x *exposures) add(c Change, key string) bool {
	text := c.exposureOf(key)
	if text == "" {
		return false
	}
	line := c.name(key) + ": " + text
	if idOf(key).kind == "Service" {
		x.services = append(x.services, line)
	} else {
		x.routes = append(x.routes, line)
	}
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
