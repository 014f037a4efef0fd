package drift

import "testing"

func TestWhichHashesAreAccepted(t *testing.T) {
	scaled := sample{aDeployment, "spec: {replicas: 2}", "spec: {replicas: 3}", "a-webhook /spec/replicas"}
	appended := sample{aWidget, "spec: {routes: [{to: a}]}", "spec: {routes: [{to: a}, {to: b}]}", "argocd-server /spec/routes"}
	byOperator := sample{aWidget, appended.applied, appended.live, "an-operator /spec/routes"}
	typedFalse := sample{aWidget, "spec: {enabled: false, size: 1}", "spec: {size: 1}", "an-operator /spec/size"}
	removed := sample{aWidget, "spec: {values: {a: false, b: 1}}", "spec: {values: {b: 1}}", "an-operator /spec/size"}
	rewritten := sample{aWidget, removed.applied, removed.live, "an-operator /spec/values/b"}
	for name, c := range map[string]struct {
		sample
		hash, ofApply, ofRefresh string
		want                     bool
	}{
		"a webhook has rewritten the apply":     {scaled, "a", "a", "b", true},
		"the last refresh has accepted it":      {scaled, "a", "b", "a", true},
		"it is new":                             {scaled, "a", "b", "c", false},
		"the record has no key":                 {scaled, "", "", "", false},
		"a person has appended a route":         {appended, "a", "a", "a", false},
		"an operator has appended it":           {byOperator, "a", "a", "a", true},
		"an operator has dropped a typed false": {typedFalse, "a", "a", "a", true},
		"a false is removed from the values":    {removed, "a", "a", "a", false},
		"an operator rewrote them in the apply": {rewritten, "a", "a", "b", true},
		"it rewrote them afterwards":            {rewritten, "a", "b", "a", false},
		"Argo CD has only added a key":          {sample{aWidget, appended.applied, "spec: {routes: [{to: a, weight: 1}]}", appended.managers}, "a", "a", "a", true},
	} {
		projected, item, live := c.project(t)
		item.Live = c.ofApply
		got := Detector{Access: offlineAccess()}.isAccepted(Comparison{Item: item, Live: live}, projected, c.hash, c.ofRefresh)
		if got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
