package check

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestOrderedBefore(t *testing.T) {
	role := object.ID{Kind: "Role", Name: "first"}
	early, late := component.Policies{ApplyOrder: -1}, component.Policies{ApplyOrder: 1}
	dependent := component.Policies{DependsOn: []object.ID{role}}
	for name, c := range map[string]struct {
		other, denied   component.Want
		unchanged, want bool
	}{
		"the same wave is no order":         {},
		"the other object has a lower wave": {other: component.Want{Policies: early}, want: true},
		"the denied one has a higher wave":  {denied: component.Want{Policies: late}, want: true},
		"the other object comes later":      {other: component.Want{Policies: late}},
		"the lower wave writes nothing":     {other: component.Want{Policies: early}, unchanged: true},
		"a dependency is written":           {denied: component.Want{Policies: dependent}, want: true},
		"a dependency is unchanged":         {denied: component.Want{Policies: dependent}, unchanged: true},
		"the provider places crds/":         {other: component.Want{Policies: early, Origin: object.Origin{Folder: object.ChartCRDs}}},
		"the provider places an early hook": {other: component.Want{Policies: early, Hook: &object.Hook{}}},
		"the provider places a late hook":   {denied: component.Want{Policies: late, Hook: &object.Hook{}}},
		"the user has placed a hook":        {denied: component.Want{Policies: late, Hook: &object.Hook{InWave: true}}, want: true},
	} {
		other := decide.Assuming(decide.Create, decide.Change{Want: &c.other})
		denied := decide.Assuming(decide.Create, decide.Change{Want: &c.denied})
		other.ID = role
		if c.unchanged {
			other = decide.Assuming(decide.Keep, *other)
		}
		if got := orderedBefore(denied, []*decide.Change{denied, other}) == other; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
