package prune

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichAdoptedObjectsAreMarkedIfTheyAreSpared(t *testing.T) {
	for kind, want := range map[string]bool{"Secret": true, "ConfigMap": true, "PersistentVolumeClaim": false} {
		for _, spared := range []bool{true, false} {
			removal := &leave.Fate{Action: leave.Orphan}
			if spared {
				removal.Keep(leave.Data, "")
			}
			removal.Item.ID = object.ID{Kind: kind, Namespace: "shop", Name: "login"}
			removal.Item.Adopted = true
			if got := offlineRemover().partingOf(removal, &unstructured.Unstructured{}).ForSuccessor; got != (want && spared) {
				t.Errorf("the %s is spared: %t, and is marked: %t", kind, spared, got)
			}
		}
	}
}

func TestWhatAReplacedChartLeavesAsAdopted(t *testing.T) {
	own := Parting{ForSuccessor: true}
	adopted := Parting{ForSuccessor: true, AsAdopted: true}
	for name, c := range map[string]struct {
		traits         record.Traits
		keepsData      bool
		resourcePolicy string
		want           Parting
	}{
		"a PVC that its delete policy keeps":   {traits: orphaned, want: adopted},
		"a PVC that existed before":            {traits: record.Traits{Adopted: true}, keepsData: true, want: adopted},
		"a PVC that stays for its data":        {keepsData: true, want: own},
		"a PVC with Helm's policy":             {traits: orphaned, resourcePolicy: "keep"},
		"a spelling that a create cannot know": {traits: orphaned, resourcePolicy: "Keep", want: adopted},
	} {
		removal := removalOf(data, c.traits)
		if c.keepsData {
			removal.Keep(leave.Data, "")
		}
		live := &unstructured.Unstructured{}
		live.SetAnnotations(map[string]string{"helm.sh/resource-policy": c.resourcePolicy})

		remover := offlineRemover()
		remover.HandsOverToChart = true
		if got := remover.partingOf(removal, live); !cmp.Equal(got, c.want) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
