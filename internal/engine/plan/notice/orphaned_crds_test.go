package notice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestOrphanedCRDsAreSummedUp(t *testing.T) {
	const crd, pvc = "CustomResourceDefinition.apiextensions.k8s.io/", "PersistentVolumeClaim/shop/"
	var removals leave.Fates
	for key, why := range map[string]string{
		crd + "a.one.io": "a mark", crd + "b.one.io": "a mark", crd + "a.two.io": "a mark",
		crd + "c.mixed.io": "a mark", crd + "deleted.mixed.io": "", crd + "e.few.io": "a label",
		pvc + "a.x": "a mark", pvc + "b.x": "a mark", pvc + "c.x": "a mark",
	} {
		id, err := object.ParseID(key)
		if err != nil {
			t.Fatal(err)
		}
		removal := &leave.Fate{Item: record.Item{Key: key, ID: id}}
		if why != "" {
			removal.Keep(leave.KeepMark, why)
		}
		removals = append(removals, removal)
	}
	want := []fault.Warning{{Title: "8 objects of component c will stay in the cluster", Lines: []string{
		" 3 CRDs of one.io, two.io   it has a mark", " " + crd + "c.mixed.io   it has a mark", " " + crd + "e.few.io   it has a label",
		" " + pvc + "a.x   it has a mark", " " + pvc + "b.x   it has a mark", " " + pvc + "c.x   it has a mark",
	}}}
	if diff := cmp.Diff(want, Warnings("c", Removals(removals, nil, nil))); diff != "" {
		t.Error(diff)
	}
}
