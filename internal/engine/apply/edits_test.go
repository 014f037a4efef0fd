package apply

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichEditsDuringAnApplyGetAWarning(t *testing.T) {
	edit := &drift.Edit{Fields: fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "replicas")), Before: testinput.Object(web)}
	for name, c := range map[string]struct {
		change    *decide.Change
		edit      *drift.Edit
		reconcile component.ReconcilePolicy
		want      bool
	}{
		"one that the next apply resets":     {change: testchange.Of(decide.Update, web), edit: edit, want: true},
		"nobody has edited the object":       {change: testchange.Of(decide.Update, web)},
		"the object is written only once":    {change: testchange.Of(decide.Update, web, testchange.Once), edit: edit},
		"the component is applied only once": {change: testchange.Of(decide.Update, web), edit: edit, reconcile: component.ReconcileOnce},
	} {
		r := offlineRunner(updateOf(c.change))
		r.plan.Preview.Component.Reconcile = c.reconcile
		r.warnOfEdits(map[object.ID]*drift.Edit{c.change.ID: c.edit})
		if (len(r.warnings) > 0) != c.want {
			t.Errorf("%s: got %v", name, r.warnings)
		}
	}
}
