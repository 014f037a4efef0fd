package preview

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestWhenTheOverviewShowsTheOrder(t *testing.T) {
	early, before := component.Policies{ApplyOrder: -5}, map[string]int{"pre-install": -5}
	const both = "wave 1 of 3: B b; wave 3 of 3: A a"
	for name, test := range map[string]struct {
		other              component.Want
		unchanged, unnamed bool
		want               string
	}{
		"one wave":               {},
		"two waves":              {other: component.Want{Policies: early}, want: both},
		"one of them changes":    {other: component.Want{Policies: early}, unchanged: true},
		"a generated name":       {other: component.Want{Policies: early}, unnamed: true},
		"the folder crds/":       {other: component.Want{Policies: early, Origin: object.Origin{Folder: object.ChartCRDs}}},
		"a hook":                 {other: component.Want{Policies: early, Hook: &object.Hook{Orders: before}}},
		"a hook that has a wave": {other: component.Want{Policies: early, Hook: &object.Hook{Orders: before, InWave: true}}, want: both},
		"a purge": {
			other: component.Want{Policies: component.Policies{PurgeOrder: new(7)}}, want: "wave 2 of 2: B b (then deleted), A a",
		},
		"a purge between later waves": {
			other: component.Want{Policies: component.Policies{ApplyOrder: -5, PurgeOrder: new(-1)}},
			want:  "wave 1 of 3: B b (deleted after wave 2); wave 3 of 3: A a",
		},
	} {
		test.other.Key = "B/b"
		p := Preview{Desired: desired.Set{Rendered: &desired.Rendered{
			Wants:   []*component.Want{{Key: "A/a"}, &test.other},
			Awaited: []*component.Want{{Key: "C/c", Policies: component.Policies{ApplyOrder: -3}}},
		}}}
		c := overview.Change{
			After:   map[string]string{"A/a": "{}", "B/b": "{}"},
			Entries: map[string]overview.Entry{"A/a": {Verb: overview.Created}, "B/b": {Verb: overview.Created}},
			Hooks:   []overview.Hook{{Key: "B/b"}},
		}
		if test.unchanged {
			delete(c.Entries, "B/b")
		}
		if test.unnamed {
			delete(c.After, "B/b")
		}
		if got := strings.Join(p.orderOf(c), "; "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
