package drift

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichAdditionsAnUpdateKeeps(t *testing.T) {
	const (
		one      = "spec: {routes: [{to: a}]}"
		two      = "spec: {routes: [{to: a}, {to: b}]}"
		weighted = "spec: {routes: [{to: a, weight: 1}]}"
		operator = "an-operator /spec/routes"
		ingress  = "Ingress.networking.k8s.io/shop/web"
	)
	for name, c := range map[string]struct {
		sample
		want string
	}{
		"an operator appends a route":           {sample{aWidget, one, two, operator}, "entries"},
		"the provider shares the list":          {sample{aWidget, one, two, operator + ", provider /spec/routes"}, "entries"},
		"Argo CD has written another field":     {sample{aWidget, one, two, operator + ", argocd-server /spec/size"}, "entries"},
		"kubectl shares the list":               {sample{aWidget, one, two, operator + ", kubectl /spec/routes"}, "none"},
		"kubectl appends it":                    {sample{aWidget, one, two, "kubectl /spec/routes, an-operator /spec/size"}, "none"},
		"a person appends it in Argo CD":        {sample{aWidget, one, two, "argocd-server /spec/routes"}, "contested byHand"},
		"an operator only writes the list back": {sample{aWidget, one, one, operator}, "none"},
		"an operator changes a route":           {sample{aWidget, one, "spec: {routes: [{to: x}, {to: b}]}", operator}, "none"},
		"an operator adds a weight":             {sample{aWidget, one, weighted, operator}, "keys"},
		"it also changes another route":         {sample{aWidget, two, "spec: {routes: [{to: a, weight: 1}, {to: x}]}", operator}, "keys contested"},
		"an operator drops a false":             {sample{aWidget, "spec: {routes: [{to: a, sticky: false}]}", one, operator}, ""},
		"the kind grants access":                {sample{"GlobalRole.example.com/a", one, two, operator}, "none"},
		"a policy gets a route":                 {sample{"TrafficPolicy.example.com/a", one, two, operator}, "entries"},
		"a policy gets a weight":                {sample{"TrafficPolicy.example.com/a", one, weighted, operator}, "none"},
		"a list in a template grows": {
			sample{aWidget, "spec: {template: {routes: [{to: a}]}}", "spec: {template: {routes: [{to: a}, {to: b}]}}", "an-operator /spec/template/routes"}, "none",
		},
		"an init container gets a key": {
			sample{aWidget, "spec: {initContainers: [{to: a}]}", "spec: {initContainers: [{to: a, weight: 1}]}", "an-operator /spec/initContainers"}, "none",
		},
		"a list in the metadata grows": {
			sample{aWidget, "metadata: {finalizers: [a]}", "metadata: {finalizers: [a, b]}", "an-operator /metadata/finalizers"}, "none",
		},
		"an Ingress gets a rule": {
			sample{ingress, "spec: {rules: [{host: a}]}", "spec: {rules: [{host: a}, {host: b}]}", "a-controller /spec/rules"}, "entries",
		},
		"an operator turns a text into a list": {sample{"Gadget.example.com/shop/g", "spec: {routes: a}", one, operator}, "none"},
	} {
		projected, _, live := c.project(t)
		additions, err := projected.Additions(offlineAccess(), live)
		got := "none"
		for _, addition := range additions {
			var has []string
			for i, holds := range []bool{addition.Entries != nil, !addition.Keys.IsEmpty(), addition.Contested, addition.AppendedByHand} {
				if holds {
					has = append(has, []string{"entries", "keys", "contested", "byHand"}[i])
				}
			}
			got = strings.Join(has, " ")
		}
		if got != c.want || err != nil {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func TestWhichObjectsMayHaveAdditions(t *testing.T) {
	for name, c := range map[string]struct {
		id, manager string
		want        bool
	}{
		"a controller has written a Service": {aService, "a-controller", true},
		"it has only written the status":     {aService, "a-controller:status", false},
		"only kubectl has written it":        {aService, "kubectl", false},
		"a workload":                         {aDeployment, "a-controller", false},
		"a CRD":                              {"CustomResourceDefinition.apiextensions.k8s.io/a", "a-controller", false},
		"a role":                             {"ClusterRole.rbac.authorization.k8s.io/a", "a-controller", false},
		"a binding":                          {"RoleBinding.rbac.authorization.k8s.io/shop/a", "a-controller", false},
		"a network policy of a plugin":       {"CiliumNetworkPolicy.cilium.io/shop/a", "a-controller", false},
	} {
		if got := MayHaveAdditions(offlineAccess(), withManagers(testinput.Object(c.id), c.manager)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichIgnoredKeysAreAdditions(t *testing.T) {
	const (
		plain    = "spec: {routes: [{to: a}]}"
		weighted = "spec: {routes: [{to: a, weight: 1}]}"
		weights  = "/spec/routes/*/weight"
	)
	for name, c := range map[string]struct {
		applied, live, pattern string
		want                   int
	}{
		"somebody adds an ignored weight": {plain, weighted, weights, 1},
		"the manifest has it, too":        {weighted, weighted, weights, 0},
		"nobody adds it":                  {plain, plain, weights, 0},
		"another field is ignored":        {plain, "spec: {size: 1, routes: [{to: a, weight: 1}]}", "/spec/size", 0},
		"the whole list is ignored":       {plain, weighted, "/spec/routes", 0},
		"the list is gone":                {plain, "spec: {size: 1}", "/spec/size", 0},
		"an empty map gets a label":       {"spec: {labels: {}}", "spec: {labels: {a: b}}", "/spec/labels/a", 0},
	} {
		projected, _, live := sample{aWidget, c.applied, c.live, ""}.project(t)
		if got := projected.IgnoredAdditions(live, []string{c.pattern}); len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
