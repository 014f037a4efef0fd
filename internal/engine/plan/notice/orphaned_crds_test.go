package notice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestOrphanedCRDsAreSummedUp(t *testing.T) {
	const crd, pvc = "CustomResourceDefinition.apiextensions.k8s.io/", "PersistentVolumeClaim/shop/"
	var removals []*record.Removal
	for key, why := range map[string]string{
		crd + "a.one.io": "kept", crd + "b.one.io": "kept", crd + "a.two.io": "kept",
		crd + "c.mixed.io": "kept", crd + "deleted.mixed.io": "", crd + "e.few.io": "shared",
		pvc + "a.x": "kept", pvc + "b.x": "kept", pvc + "c.x": "kept",
	} {
		id, err := object.ParseID(key)
		if err != nil {
			t.Fatal(err)
		}
		removals = append(removals, &record.Removal{Item: record.Item{Key: key, ID: id}, Orphan: why != "", Why: why})
	}
	want := []fault.Warning{{Title: "8 objects of component c will stay in the cluster", Lines: []string{
		" 3 CRDs of one.io, two.io   kept", " " + crd + "c.mixed.io   kept", " " + crd + "e.few.io   shared",
		" " + pvc + "a.x   kept", " " + pvc + "b.x   kept", " " + pvc + "c.x   kept",
	}}}
	if diff := cmp.Diff(want, Warnings("c", Removals(removals, nil, nil))); diff != "" {
		t.Error(diff)
	}
}
