package overview

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

const (
	service = "Service/shop/db"
	ingress = "Ingress.networking.k8s.io/shop/web"
	route   = "HTTPRoute.gateway.networking.k8s.io/shop/web"
)

func isPassword(text string) bool { return strings.HasPrefix(text, "pw") }

func TestExposure(t *testing.T) {
	const (
		internal = "{spec: {}}"
		open     = "{spec: {type: LoadBalancer}}"
		office   = "{spec: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}}"
		hostsAB  = "{spec: {rules: [{host: a}, {host: b}]}}"
	)
	for name, test := range map[string]struct {
		key, before, after string
		verb               Verb
		want               string
	}{
		"a new internal Service":    {service, "", internal, Created, ""},
		"a Service of Knative":      {"Service.serving.knative.dev/shop/db", "", open, Created, ""},
		"a new load balancer":       {service, "", office, Created, "type LoadBalancer, source ranges 10.0.0.0/8 (new)"},
		"an adopted NodePort":       {service, "", "{spec: {type: NodePort}}", Adopted, "type NodePort"},
		"a Service opens":           {service, internal, open, Updated, "type ClusterIP -> LoadBalancer, no source ranges"},
		"a Service closes":          {service, office, internal, Updated, "type LoadBalancer -> ClusterIP"},
		"a Service is deleted":      {service, office, "", "", "type LoadBalancer (deleted)"},
		"another field changes":     {service, open, "{spec: {type: LoadBalancer, ports: []}}", Updated, ""},
		"the last range is removed": {service, office, open, Updated, "source ranges + any address; - 10.0.0.0/8"},
		"ranges move to the annotation": {service, office, `{spec: {type: LoadBalancer},
metadata: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: "10.0.0.0/8, ::/0"}}}`, Updated, "source ranges + ::/0"},
		"a patch has no defaults":      {service, "", open, Patched, "type LoadBalancer"},
		"a patch without hosts":        {route, "", internal, Patched, ""},
		"the type is left to others":   {service, open, "{spec: {type: (ignored once created)}}", Updated, ""},
		"the rules are left to others": {ingress, hostsAB, "{spec: {rules: (ignored once created)}}", Updated, ""},
		"a new Ingress":                {ingress, "", hostsAB, Created, "a, b (new)"},
		"hosts change":                 {ingress, hostsAB, "{spec: {rules: [{host: b}, {host: c}, {host: c}]}}", Updated, "+ c; - a"},
		"hosts change places":          {ingress, hostsAB, "{spec: {rules: [{host: b}, {host: a}]}}", Updated, ""},
		"a rule loses its host":        {ingress, hostsAB, "{spec: {rules: [{host: a}, {http: {}}]}}", Updated, "+ any host; - b"},
		"a default backend":            {ingress, "", "{spec: {defaultBackend: {}}}", Created, "any host (new)"},
		"a route loses its hosts":      {route, "{spec: {hostnames: [a]}}", internal, Updated, "+ all hosts of its Gateway; - a"},
		"a secret host changes":        {route, "{spec: {hostnames: [pw1]}}", "{spec: {hostnames: [pw2]}}", Updated, "+ (sensitive); - (sensitive)"},
		"the spec gets a mask":         {ingress, hostsAB, "{spec: '(sensitive, v1)'}", Updated, "+ (sensitive, v1); - (sensitive)"},
		"a range loses its mask": {service, "{spec: {loadBalancerSourceRanges: ['(sensitive, v1)']}}", office, Updated,
			"type ClusterIP -> LoadBalancer, source ranges (sensitive)"},
		"fields of the wrong type": {service, "{spec: {type: {a: 1}}}", "{spec: {type: [1], loadBalancerSourceRanges: 1}}", Updated, ""},
	} {
		c := complete(t, update(test.key, test.before, test.after), diff.Privacy{IsSecret: isPassword})
		c.Entries = EntriesSince(nil, texts{test.key: test.verb.String()})
		if got := c.exposureOf(test.key); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestExposureInTheOverview(t *testing.T) {
	for noValues, want := range map[bool]string{
		false: "  Service db: type ClusterIP -> NodePort\n  Ingress web: a (new)", true: "  Service db: changed\n  Ingress web: added",
	} {
		c := Change{
			Before: texts{service: "{spec: {}}", route: "{spec: {hostnames: [b]}}"}, Staying: []string{route},
			After: texts{service: "{spec: {type: NodePort}}", ingress: "{spec: {rules: [{host: a}]}}"},
		}
		got := strings.Join(Of(complete(t, c, diff.Privacy{NoValues: noValues}), nil), "\n")
		if diff := cmp.Diff("Overview:\nLeft in the cluster: HTTPRoute web\nExternal access:\n"+want, got); diff != "" {
			t.Error(diff)
		}
	}
}

func TestTheReportLearnsOfASecretHostThatIsDeleted(t *testing.T) {
	c := complete(t, update(route, "{spec: {hostnames: [pw1]}}", ""), diff.Privacy{})
	if diff := cmp.Diff(map[string][]string{route: {"/spec/hostnames/0"}}, c.PointersTo(c.Before, isPassword)); diff != "" {
		t.Error(diff)
	}
}
