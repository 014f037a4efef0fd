package decide

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestNeedsWait(t *testing.T) {
	var applied, stopped component.Component
	applied.Wait, stopped.Stopped = component.WaitApplied, true
	purged := component.Want{Policies: component.Policies{PurgeOrder: new(0)}}
	var hook component.Want
	hook.Policies.StatusHints.RunsOnce = true
	scaled := component.Want{ID: testinput.ID("ScaledObject.keda.sh/shop/web"), Policies: purged.Policies}
	definition := testinput.ID("CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org")
	service := object.ID{Group: object.APIServiceKind.Group, Kind: object.APIServiceKind.Kind}
	for name, c := range map[string]struct {
		component component.Component
		object    component.Want
		shared    string
		want      bool
	}{
		"any object by default":                        {want: true},
		"no shared definition":                         {shared: "other"},
		"with Applied, no ordinary object":             {component: applied},
		"with Applied, a type":                         {component: applied, object: component.Want{ID: service}, want: true},
		"with Applied, a purged object":                {component: applied, object: purged, want: true},
		"with Applied, a hook":                         {component: applied, object: hook, want: true},
		"when running, a ScaledObject":                 {object: component.Want{ID: scaled.ID}, want: true},
		"when stopped, a CRD":                          {component: stopped, object: component.Want{ID: definition}, want: true},
		"when stopped, not even a purged ScaledObject": {component: stopped, object: scaled},
		"when stopped, no ordinary object":             {component: stopped},
		"when stopped, no APIService":                  {component: stopped, object: component.Want{ID: service}},
		"when stopped, a stopped workload":             {component: stopped, object: component.Want{Stopped: true}, want: true},
	} {
		change := &Change{Want: &c.object, decision: decision{sharedWith: c.shared}}
		if got := NeedsWait(c.component, change); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
