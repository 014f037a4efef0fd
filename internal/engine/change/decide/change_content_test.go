package decide

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

func TestWithoutIgnored(t *testing.T) {
	parse := func(text string) (content map[string]any) {
		if err := yaml.Unmarshal([]byte(text), &content); err != nil {
			t.Fatal(err)
		}
		return content
	}
	item := func(name string) fieldpath.Path {
		return fieldpath.MakePathOrDie("items", fieldpath.KeyByFields("name", name))
	}
	byName := fields.ItemKeys{Manifest: fieldpath.NewSet(item("new"), item("old"))}
	const (
		liveItems = "items: [{name: old, image: live, args: [live]}]"
		newFirst  = "items: [{name: new, image: a, args: [a]}, {name: old, image: a, args: [a]}]"
	)

	for name, c := range map[string]struct {
		ignored              []string
		preserved            Preserved
		live, manifest, want string
	}{
		"an ignored field is omitted": {
			ignored: []string{"/a"}, live: "a: live", manifest: "{a: ours, b: ours}", want: "b: ours",
		},
		"even if the live object lacks it": {
			ignored: []string{"/a/b"}, live: "{}", manifest: "a: {b: ours, c: ours}", want: "a: {c: ours}",
		},
		"a filled field is omitted": {
			preserved: Preserved{Filled: []string{"/a"}}, live: "a: live", manifest: "{a: '', b: ours}", want: "b: ours",
		},
		"an addition is sent": {
			preserved: Preserved{Additions: []fields.Addition{{Path: fields.PathOf("/a"), Entries: []any{"theirs"}}}},
			live:      "a: [ours, theirs]", manifest: "a: [ours]", want: "a: [ours, theirs]",
		},
		"a part gets its live value": {
			ignored: []string{"/a/0"}, preserved: Preserved{Parts: []string{"/a/0"}},
			live: "a: [live, live]", manifest: "a: [ours, ours]", want: "a: [live, ours]",
		},
		"a part without a live value is omitted": {
			ignored: []string{"/a/1"}, preserved: Preserved{Parts: []string{"/a/1"}},
			live: "a: [live]", manifest: "a: [ours, ours]", want: "a: [ours]",
		},
		"only a new item keeps its ignored field": {
			ignored: []string{"/items/*/image"}, preserved: Preserved{Keys: byName},
			live: liveItems, manifest: newFirst, want: "items: [{name: new, image: a, args: [a]}, {name: old, args: [a]}]",
		},
		"a part moves with its item": {
			ignored: []string{"/items/*/args/0"}, preserved: Preserved{Keys: byName, Parts: []string{"/items/0/args/0", "/items/1/args/0"}},
			live: liveItems, manifest: newFirst, want: "items: [{name: new, image: a, args: [a]}, {name: old, image: a, args: [live]}]",
		},
		"without keys, a further position is new": {
			ignored: []string{"/items/*/image"},
			live:    liveItems, manifest: newFirst, want: "items: [{name: new, args: [a]}, {name: old, image: a, args: [a]}]",
		},
		"a new item that is ignored as a whole is omitted": {
			ignored: []string{"/items/0", "/items/*/image"}, preserved: Preserved{Keys: byName},
			live: liveItems, manifest: newFirst, want: "items: [{name: old, args: [a]}]",
		},
	} {
		t.Run(name, func(t *testing.T) {
			change := Change{
				Want:      &component.Want{Ignored: c.ignored},
				Live:      &unstructured.Unstructured{Object: parse(c.live)},
				Preserved: c.preserved,
			}
			manifest := parse(c.manifest)
			if diff := cmp.Diff(parse(c.want), change.WithoutIgnored(manifest)); diff != "" {
				t.Error(diff)
			}
			if diff := cmp.Diff(parse(c.manifest), manifest); diff != "" {
				t.Errorf("the manifest has changed: %s", diff)
			}
		})
	}
}

func TestKeepsContent(t *testing.T) {
	exists := &unstructured.Unstructured{}
	for name, c := range map[string]struct {
		action    Action
		reconcile component.ReconcilePolicy
		heldBack  HoldBack
		live      *unstructured.Unstructured
		want      bool
	}{
		"an adoption with once":               {Adopt, component.ReconcileOnce, NotHeldBack, exists, true},
		"an unchanged object with once":       {Keep, component.ReconcileOnce, NotHeldBack, exists, true},
		"an object of others with if-absent":  {Await, component.ReconcileIfAbsent, NotHeldBack, exists, true},
		"an adoption with another policy":     {Adopt, component.ReconcileExact, NotHeldBack, exists, false},
		"a finished Job that is gone":         {Keep, component.ReconcileOnce, NotHeldBack, nil, false},
		"an object that has never been ready": {Update, component.ReconcileOnce, NotHeldBack, exists, false},
		"a CRD that is held back":             {Update, component.ReconcileExact, LiveIsNewer, exists, true},
		"such a CRD is gone":                  {Update, component.ReconcileExact, LiveIsNewer, nil, false},
	} {
		change := Assuming(c.action, Change{
			Want:   &component.Want{Policies: component.Policies{Reconcile: c.reconcile}},
			AtPlan: Findings{HeldBack: c.heldBack},
			Live:   c.live,
		})
		if got := change.KeepsContent(); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
