package drift

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichMissingFalseAPersonHasRemoved(t *testing.T) {
	for name, c := range map[string]struct {
		id, applied string
		// want is the pointer and the field around it that controllers leave alone.
		want string
	}{
		"a typed field":                   {aWidget, "spec: {enabled: false}", ""},
		"a typed field of an item":        {aWidget, "spec: {routes: [{sticky: false}]}", ""},
		"an empty text in the values":     {aWidget, "spec: {values: {a: ''}}", ""},
		"a declared field in the values":  {aWidget, "spec: {values: {declared: false}}", ""},
		"a false in the values":           {aWidget, "spec: {values: {a: {b: false}}}", "/spec/values/a/b in /spec/values"},
		"one in the values of an item":    {aWidget, "spec: {routes: [{values: {a: false}}]}", "/spec/routes/0/values/a in /spec/routes/0/values"},
		"a kind without a schema":         {"Gadget.example.com/shop/g", "spec: {a: false}", "/spec/a in "},
		"one that Argo CD drops":          {anApp, "spec: {sources: [{directory: {recurse: false}}]}", ""},
		"one that Argo CD keeps":          {anApp, "spec: {syncPolicy: {automated: {enabled: false}}}", "/spec/syncPolicy/automated/enabled"},
		"one in the values of its source": {anApp, "spec: {sources: [{helm: {valuesObject: {a: false}}}]}", "/spec/sources/0/helm/valuesObject/a"},
	} {
		projected, _, live := sample{c.id, c.applied, "{}", ""}.project(t)
		got := ""
		for _, removed := range projected.removedFalses(live.Object, live) {
			got += removed.pointer
			if removed.isUntyped() {
				got += " in " + removed.within.Pointer()
			}
		}
		if got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
		if remaining := projected.removedFalses(manifestOf(c.id, c.applied).Object, live); len(remaining) > 0 {
			t.Errorf("%s: it also counts if it remains", name)
		}
	}
}

func TestARemovedFalseReturnsWithItsMaps(t *testing.T) {
	for before, want := range map[string]string{
		"spec: {a/b: {d: 1}}": "spec: {a/b: {c: false, d: 1}}",
		"spec: {d: 1}":        "spec: {a/b: {c: false}, d: 1}",
		"{}":                  "spec: {a/b: {c: false}}",
	} {
		content := manifestOf(aWidget, before).Object
		removedFalse{pointer: "/spec/a~1b/c"}.restore(content)
		if diff := cmp.Diff(manifestOf(aWidget, want).Object, content); diff != "" {
			t.Errorf("%s: %s", before, diff)
		}
	}
}

func TestWhoHasRewrittenTheValues(t *testing.T) {
	const now = "{metadata: {labels: {a: x}}, spec: {size: 1, values: {a: 1}}}"
	values := jsonvalue.Path{"spec", "values"}
	for name, c := range map[string]struct {
		manager, earlier string
		within           jsonvalue.Path
		want             bool
	}{
		"an operator has set a value":     {"an-operator /spec/values/a", "{}", values, true},
		"it had set that one before":      {"an-operator /spec/values/a", now, values, false},
		"it has set another field":        {"an-operator /spec/size", "{}", values, false},
		"it has scaled the object":        {"an-operator:scale /spec/values/a", "{}", values, false},
		"it has only labelled an object":  {"an-operator /metadata/labels/a", "{}", nil, false},
		"kubectl has set a value":         {"kubectl /spec/values/a", "{}", values, false},
		"a person has set one in Argo CD": {"argocd-server /spec/values/a", "{}", values, false},
	} {
		live := withManagers(testinput.Object(aWidget, now), c.manager)
		if got := isRewritten(offlineAccess(), manifestOf(aWidget, c.earlier).Object, live, c.within); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAListItemIsAnyItemInAPattern(t *testing.T) {
	if diff := cmp.Diff(jsonvalue.Path{"routes", "*", "to"}, patternOf(keyedPath("/routes/name=a/to"))); diff != "" {
		t.Error(diff)
	}
}
