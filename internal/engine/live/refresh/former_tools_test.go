package refresh

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsFluxCanStillDelete(t *testing.T) {
	const (
		ofFlux   = "metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: flux}}"
		noPrune  = "metadata: {annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}}"
		deployed = 1
	)
	skipsCheck := func(r *refresher) { r.in.Access.Options.SkipChecks = component.Checks{component.CheckGitOps} }
	for name, c := range map[string]struct {
		item  record.Item
		live  *unstructured.Unstructured
		under circumstance
		want  int
	}{
		"Flux has labelled it again":   {itemOf(web), testinput.Object(web, ofFlux), asUsual, deployed},
		"a PVC is created once":        {itemOf(data, createdOnce), testinput.Object(data, ofFlux), asUsual, deployed},
		"a Deployment is created once": {itemOf(web, createdOnce), testinput.Object(web, ofFlux), asUsual, 0},
		"its manifest protects it":     {itemOf(web, planned(noPrune)), testinput.Object(web, ofFlux, noPrune), asUsual, 0},
		"it has no label of Flux":      {itemOf(web), testinput.Object(web), asUsual, 0},
		"it is missing":                {itemOf(web), nil, asUsual, 0},
		"it is a hook":                 {itemOf(web, asHook), testinput.Object(web, ofFlux), asUsual, 0},
		"it belongs to others":         {itemOf(web, ofOthers), testinput.Object(web, ofFlux), asUsual, 0},
		"it is only patched":           {itemOf(web, asPatch), testinput.Object(web, ofFlux), asUsual, 0},
		"the plan of a takeover warns": {itemOf(web), testinput.Object(web, ofFlux), takingOver, 0},
		"the user skips the check":     {itemOf(web), testinput.Object(web, ofFlux), skipsCheck, 0},
	} {
		r := refresherOf(c.item)
		c.under(r)
		if got := r.deletableByFormerTools(liveOf(c.live)); len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
