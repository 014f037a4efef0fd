package restore

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsARollbackMayHoldBack(t *testing.T) {
	const otherCRD = "CustomResourceDefinition.apiextensions.k8s.io/backups.example.org"
	inFolder := func(c *decide.Change) { c.Origin.Folder = object.ChartCRDs }
	r := Rollback{Changes: []*decide.Change{
		testchange.Of(decide.Update, databaseCRD, inFolder),
		testchange.Of(decide.Update, settings, inFolder),
		testchange.Of(decide.Update, otherCRD),
	}}
	for name, c := range map[string]struct {
		id   string
		want bool
	}{
		"a CRD from crds/":         {databaseCRD, true},
		"no CRD from templates/":   {otherCRD, false},
		"no other kind from crds/": {settings, false},
	} {
		if got := r.mayHoldBack(testinput.ID(c.id)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
