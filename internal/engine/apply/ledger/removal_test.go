package ledger

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichPVCsTheEntryOfANamespaceRemembers(t *testing.T) {
	named := func(id string) loss.Data { return loss.Data{ID: testinput.ID(id)} }
	namespace, data := named("Namespace/shop"), named("PersistentVolumeClaim/shop/data")
	for name, c := range map[string]struct{ before, named, want loss.NamedLosses }{
		"one that the plan names with it": {named: loss.NamedLosses{namespace, data}, want: loss.NamedLosses{data}},
		"only once in a repeated destroy": {loss.NamedLosses{data}, loss.NamedLosses{namespace, data}, loss.NamedLosses{data}},
		"none if the Namespace stays":     {named: loss.NamedLosses{data}},
		"none from another namespace":     {named: loss.NamedLosses{namespace, named("PersistentVolumeClaim/other/data")}},
		"no listed Secret":                {named: loss.NamedLosses{namespace, named("Secret/shop/tls")}},
	} {
		rec := &record.Record{Inventory: []record.Item{{ID: namespace.ID, NamedPVCs: c.before}}}
		New(nil, nil, rec, component.Owner{}).BeginRemoval(c.named)
		if diff := cmp.Diff(c.want, rec.Inventory[0].NamedPVCs); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
