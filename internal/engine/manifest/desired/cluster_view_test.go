package desired

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// viewAfter returns a view in which templates have looked up some objects.
func viewAfter(t *testing.T, asked []string, live ...*unstructured.Unstructured) *clusterView {
	t.Helper()
	view := newClusterView(lookupAmong(live...))
	for _, id := range asked {
		if _, err := view.lookup(queryFor(id)); err != nil {
			t.Fatal(err)
		}
	}
	return view
}

func TestWhatAViewKnowsOfALookedUpObject(t *testing.T) {
	type knows struct{ Found, Missed, Expected, IsPVC, Unrendered, OthersCanChange bool }
	for name, c := range map[string]struct {
		asked, rendered string
		exists          bool
		want            knows
	}{
		"its own Secret exists":      {aSecret, "Secret/login", true, knows{Found: true}},
		"its own Secret is new":      {aSecret, "Secret/login", false, knows{Expected: true}},
		"its own ConfigMap is new":   {aConfigMap, aConfigMap, false, knows{Expected: true}},
		"its own PVC exists":         {aPVC, aPVC, true, knows{Found: true, IsPVC: true, OthersCanChange: true}},
		"its own PVC is new":         {aPVC, aPVC, false, knows{Missed: true, OthersCanChange: true}},
		"another Secret is missing":  {aSecret, "Secret/other", false, knows{Missed: true, OthersCanChange: true}},
		"one in another namespace":   {aSecret, "Secret/other/login", true, knows{Unrendered: true, OthersCanChange: true}},
		"a kind without a namespace": {"Namespace/app", "Namespace/app", true, knows{Found: true, OthersCanChange: true}},
		"a custom kind without one":  {"Widget.example.com/w", "Widget.example.com/w", true, knows{OthersCanChange: true}},
	} {
		var live []*unstructured.Unstructured
		if c.exists {
			live = append(live, testinput.Object(c.asked))
		}
		view := viewAfter(t, []string{c.asked}, live...)
		out := outputWith(c.rendered)

		got := knows{Expected: view.expectRendered(out, "app")}
		got.Found = len(view.found(out, "app")) > 0
		got.Missed = len(view.missed()) > 0
		got.IsPVC = len(view.pvcs()) > 0
		got.Unrendered = len(view.unrendered(out, "app", func(*unstructured.Unstructured) bool { return true })) > 0
		got.OthersCanChange = len(view.queries(out, "app")) > 0
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if view.expects(testinput.ID(c.asked)) != c.want.Expected || view.expectRendered(out, "app") {
			t.Errorf("%s: the view expects the wrong objects", name)
		}
		if ofOthers := view.unrendered(out, "app", func(*unstructured.Unstructured) bool { return false }); len(ofOthers) > 0 {
			t.Errorf("%s: an object of others counts as omitted", name)
		}
	}
}

func TestWhatTemplatesFindInAView(t *testing.T) {
	id := testinput.ID(aSecret)
	renewed := testinput.Object(aSecret, "data: {a: new, b: new}").Object
	for name, c := range map[string]struct {
		change func(*clusterView)
		want   string
	}{
		"the live object":         {func(*clusterView) {}, `{"a":"old","b":"old"}`},
		"it is hidden":            {func(v *clusterView) { v.hide([]object.ID{id}) }, "null"},
		"another one is hidden":   {func(v *clusterView) { v.hide([]object.ID{id}); v.hide([]object.ID{{}}) }, `{"a":"old","b":"old"}`},
		"one password is renewed": {func(v *clusterView) { v.overrideFields(id, renewed, []string{"/data/a", "/data/c"}) }, `{"a":"new","b":"old"}`},
		"the cluster has changed": {func(v *clusterView) { v.ask = lookupAmong() }, `{"a":"old","b":"old"}`},
	} {
		view := viewAfter(t, []string{aSecret}, testinput.Object(aSecret, "data: {a: old, b: old}"))
		c.change(view)
		if got, err := view.lookup(queryFor(aSecret)); object.LeafText(got["data"]) != c.want || err != nil || view.expects(id) {
			t.Errorf("%s: got %v, %v", name, got, err)
		}
	}
}

func TestWhichLookupsSayNothingAboutAnObject(t *testing.T) {
	otherVersion, list := queryFor(aPVC), queryFor(aPVC)
	otherVersion.APIVersion = "v2"
	list.Name = ""
	for name, q := range map[string]lookup.Query{"a version that is not served": otherVersion, "a list": list} {
		view := viewAfter(t, []string{aPVC}, testinput.Object(aPVC))
		if _, err := view.lookup(q); err != nil || len(view.missed()) > 0 || len(view.pvcs()) != 1 {
			t.Errorf("%s: %v are missed: %v", name, view.missed(), err)
		}
	}
}

func TestWhichFoundObjectIsAKeptSecret(t *testing.T) {
	labels := offline().Inputs.Access.OwnerLabels()
	kept := testinput.Annotation(labels.DisownedAnnotation(component.NewOwner("cluster", "app", "web"), component.Owner{}))
	for name, c := range map[string]struct {
		id, part string
		want     bool
	}{
		"a kept Secret":  {aSecret, kept, true},
		"another Secret": {aSecret, "{}", false},
		"a kept PVC":     {aPVC, kept, false},
	} {
		if got := viewAfter(t, []string{c.id}, testinput.Object(c.id, c.part)).foundKeptSecret(labels); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichLookupsPassTheView(t *testing.T) {
	for cluster, want := range map[lookup.Cluster]bool{lookup.Own: true, lookup.Main: true, lookup.Other: false} {
		view := viewAfter(t, nil, testinput.Object(aSecret))
		q := queryFor(aSecret)
		q.Cluster = cluster
		if got, err := view.forTemplates(offline().Inputs, lookupAmong())(q); (got != nil) != want || view.used.Load() != want || err != nil {
			t.Errorf("cluster %v: got %v, %v", cluster, got, err)
		}
	}
}
