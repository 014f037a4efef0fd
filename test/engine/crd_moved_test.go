package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

func TestACRDThatMovesToAnotherComponent(t *testing.T) {
	t.Parallel()
	const (
		former    = "properties: {mode: {type: string, enum: [fifo]}}"
		newValue  = "properties: {mode: {type: string, enum: [fifo, priority]}}"
		newField  = "properties: {mode: {type: string}, priority: {type: integer}}"
		ownerless = "widgets.GROUP   leaves component NAMESPACE/operator, and component NAMESPACE/crds only shares it"
	)
	for name, c := range map[string]struct {
		schema string
		// plans makes the plans of a run, and returns what they say.
		plans func(operator, crds *story) string
		want  string
	}{
		"the new component is planned first": {newValue, func(operator, crds *story) string {
			crds.wantNoWarning()
			return text(operator.mustPlan().Checked.Warnings)
		}, ownerless},
		"the owner keeps its CRDs, and is planned first": {newValue, func(operator, crds *story) string {
			operator.component.Defaults.Delete = component.DeleteOrphan
			operator.wantOmits(operator.planWarnings(), "without an owner")
			return text(crds.mustPlan().Checked.Warnings)
		}, ownerless},
		"the owner is destroyed": {newValue, func(operator, crds *story) string {
			crds.mustPlan()
			return operator.deletionWarnings()
		}, ownerless},
		"the CRD has a new field": {newField, func(_, crds *story) string {
			_, err := crds.plan()
			return full(err)
		}, "Existing CRD lacks fields or versions"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.leaves(r.parse(evolvingCRD(former, "v1"))[0])
			operator, crds := r.story("operator", evolvingCRD(former, "v1")+"---\n"+settings), r.story("crds", evolvingCRD(c.schema, "v1"))
			newRun := func() {
				operator.engine = r.newEngine(engine.Options{Moves: moves.New()}, nil)
				crds.engine = operator.engine
			}
			operator.mustApply()
			uid := r.mustLive(evolvingID).GetUID()
			operator.write(settings)

			newRun()
			said := c.plans(operator, crds)
			r.wantSays(said, c.want)
			r.compare(false, strings.Contains(said, "takes it over"))

			newRun()
			crds.component.Defaults.Adoption = map[string]component.AdoptionPolicy{"Always": component.AdoptAlways}[r.advised(said, `adoption_policy = "(\w+)"`)]
			crds.mustPlan()
			warned := operator.planWarnings()
			operator.wantSays(warned, "component NAMESPACE/crds takes it over")
			operator.wantOmits(warned, "without an owner")
			crds.mustApply()
			operator.mustApply()
			live := r.mustLive(evolvingID)
			r.compare(uid, live.GetUID())
			r.wantSays(fmt.Sprint(crd.SchemasOf(live)), "priority")
			r.wantSays(r.engine.Access().OwnerLabels().OwnerOf(live).String(), "NAMESPACE/crds")
		})
	}
}
