package notice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestKeptCRDsAreSummedUp(t *testing.T) {
	const definition, claim = "CustomResourceDefinition.apiextensions.k8s.io/", "PersistentVolumeClaim/shop/"
	var removals []*record.Removal
	for key, why := range map[string]string{
		definition + "a.one.io": "kept", definition + "b.one.io": "kept", definition + "a.two.io": "kept",
		definition + "c.mixed.io": "kept", definition + "deleted.mixed.io": "", definition + "e.few.io": "shared",
		claim + "a.x": "kept", claim + "b.x": "kept", claim + "c.x": "kept",
	} {
		id, err := object.ParseID(key)
		if err != nil {
			t.Fatal(err)
		}
		removals = append(removals, &record.Removal{Item: record.Item{Key: key, ID: id}, Orphan: why != "", Why: why})
	}
	want := []fault.Warning{{Title: "8 objects of component c will stay in the cluster", Lines: []string{
		" 3 CRDs of one.io, two.io   kept", " " + definition + "c.mixed.io   kept", " " + definition + "e.few.io   shared",
		" " + claim + "a.x   kept", " " + claim + "b.x   kept", " " + claim + "c.x   kept",
	}}}
	if diff := cmp.Diff(want, Warnings("c", Removals(removals, nil, nil))); diff != "" {
		t.Error(diff)
	}
}
