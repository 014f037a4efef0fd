package sensitive

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichLookupsShareAnAnswer(t *testing.T) {
	first := lookup.Query{APIVersion: "v1", Kind: "Secret", Namespace: "app", Name: "db"}
	for name, c := range map[string]struct {
		change func(*lookup.Query)
		want   bool
	}{
		"the version has a slash":    {func(q *lookup.Query) { q.APIVersion = "/v1" }, true},
		"there is no version":        {func(q *lookup.Query) { q.APIVersion = "" }, true},
		"it asks for Helm's marks":   {func(q *lookup.Query) { q.HelmMarks = true }, true},
		"another group has the kind": {func(q *lookup.Query) { q.APIVersion = "example.com/v1" }, false},
		"it asks another cluster":    {func(q *lookup.Query) { q.Cluster = lookup.Main }, false},
	} {
		second := first
		c.change(&second)
		if got := canonical(first) == canonical(second); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAClosedCacheAsksTheClusterNothing(t *testing.T) {
	in := spec.Input{Lookup: func(q lookup.Query) (map[string]any, error) { return secretNamed(q.Name, nil), nil }}
	cache := cacheLookups(&in)
	if _, err := in.Lookup(lookup.Query{Name: "before"}); err != nil {
		t.Fatal(err)
	}
	cache.close()
	for name, want := range map[string]bool{"before": true, "after": false} {
		if got, err := in.Lookup(lookup.Query{Name: name}); (got != nil) != want || err != nil {
			t.Errorf("%s: got %v, %v", name, got, err)
		}
	}
}

func TestWhichSecretsTheNextRenderingWillFind(t *testing.T) {
	own := lookup.Query{APIVersion: "v1", Kind: "Secret", Namespace: "app", Name: "db"}
	settings := lookup.Query{APIVersion: "v1", Kind: "ConfigMap", Namespace: "app", Name: "db"}
	for name, c := range map[string]struct {
		rendered string
		asked    lookup.Query
		answer   answer
		want     bool
	}{
		"its own Secret is missing":  {"Secret/db", own, answer{}, true},
		"it exists already":          {"Secret/db", own, answer{content: secretNamed("db", nil)}, false},
		"the lookup has failed":      {"Secret/db", own, answer{err: testinput.ErrForbidden}, false},
		"nobody looks for that name": {"Secret/other", own, answer{}, false},
		"it is in another namespace": {"Secret/other/db", own, answer{}, false},
		"it is a ConfigMap":          {"ConfigMap/db", settings, answer{}, false},
	} {
		cache := &lookupCache{answers: map[lookup.Query]answer{c.asked: c.answer}}
		cache.addOwnSecrets(
			spec.Input{Release: spec.Release{Namespace: "app"}},
			&spec.Output{Manifests: []object.Manifest{{Object: testinput.Object(c.rendered)}}})
		if got := cache.hasOwnSecrets(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichLookedUpValuesGetPlaceholders(t *testing.T) {
	for name, c := range map[string]struct {
		kind, staysReal string
		want            string
	}{
		"a value of a Secret":          {"Secret", "", "bcd"},
		"that value has to stay":       {"Secret", "/Secret/app/db/a", "abc"},
		"another value has to stay":    {"Secret", "/Secret/app/db/b", "bcd"},
		"its key in another Secret":    {"Secret", "/Secret/app/other/a", "bcd"},
		"the same text in a ConfigMap": {"ConfigMap", "", "abc"},
	} {
		q := lookup.Query{APIVersion: "v1", Kind: c.kind, Name: "db"}
		cache := &lookupCache{answers: map[lookup.Query]answer{q: {content: secretNamed("db", map[string]string{"a": "abc"})}}}
		got, err := cache.withPlaceholders(map[string]bool{c.staysReal: true})(q)
		if text := contentOf(got)["a"]; text != c.want || err != nil || (len(cache.secrets()) > 0) != (c.kind == "Secret") {
			t.Errorf("%s: got %q, %v", name, text, err)
		}
	}
}

func TestWhichKubeconfigIsBehindAPlaceholder(t *testing.T) {
	cache := &lookupCache{answers: map[lookup.Query]answer{{Cluster: lookup.Other, Kubeconfig: "abc"}: {}}}
	for given, want := range map[string]string{"bcd": "abc", "abc": "abc", "xyz": "xyz"} {
		if got := cache.kubeconfigBehind(given); got != want {
			t.Errorf("%s: got %s", given, got)
		}
	}
}

func TestAnotherClusterIsAskedThroughThePlaceholderOfItsKubeconfig(t *testing.T) {
	asked := lookup.Query{Cluster: lookup.Other, Kubeconfig: "abc", APIVersion: "v1", Kind: "Secret", Name: "db"}
	cache := &lookupCache{answers: map[lookup.Query]answer{asked: {content: secretNamed("db", map[string]string{"a": "abc"})}}}
	asked.Kubeconfig = "bcd"
	if got, err := cache.withPlaceholders(nil)(asked); contentOf(got)["a"] != "bcd" || err != nil {
		t.Errorf("got %v, %v", got, err)
	}
}
