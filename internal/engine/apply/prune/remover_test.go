package prune

import (
	"maps"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichDeletionsWaitForPods(t *testing.T) {
	for name, c := range map[string]struct {
		id           string
		stageFollows bool
		want         cluster.Propagation
	}{
		"a workload whose Secret goes later": {web, true, cluster.Foreground},
		"no workload of the last stage":      {web, false, cluster.Background},
		"no custom resource":                 {database, true, cluster.Background},
	} {
		if got := propagationOf(testinput.ID(c.id), c.stageFollows); got != c.want {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestWhichRemovalsChangeTheServedKinds(t *testing.T) {
	for name, c := range map[string]struct {
		removal *leave.Fate
		want    bool
	}{
		"a deleted CRD":            {removalOf(databaseCRD, deleted), true},
		"a CRD that loses a patch": {removalOf(databaseCRD, patched), true},
		"no orphaned CRD":          {removalOf(databaseCRD, orphaned), false},
		"no custom resource":       {removalOf(database, deleted), false},
	} {
		if got := offlineRemover().changesTypes(c.removal); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichPVCsTheNextComponentMayDelete(t *testing.T) {
	for name, c := range map[string]struct {
		traits                        record.Traits
		keepsData, handsOverAll, want bool
	}{
		"one that a replacement keeps":                     {keepsData: true, want: true},
		"none that existed before":                         {traits: record.Traits{Adopted: true}, keepsData: true},
		"none that the user has orphaned":                  {traits: orphaned},
		"an orphaned one, if the successor adopts nothing": {traits: orphaned, handsOverAll: true, want: true},
		"none that existed before, even then":              {traits: record.Traits{Adopted: true}, handsOverAll: true},
	} {
		removal := removalOf(data, c.traits)
		if c.keepsData {
			removal.Keep(leave.Data, "")
		}
		remover := offlineRemover()
		remover.HandsOverAll = c.handsOverAll
		parting := remover.partingOf(removal, &unstructured.Unstructured{})
		if got := parting.ForSuccessor && !parting.AsAdopted; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
		if c.handsOverAll && !parting.ForSuccessor {
			t.Errorf("%s: a successor that adopts nothing would refuse it", name)
		}
	}
}

func TestWhenADeletedObjectCountsAsGone(t *testing.T) {
	for name, c := range map[string]struct {
		found                   *unstructured.Unstructured
		labelOverwritten        bool
		afterList, afterAnEvent bool
	}{
		"it is still terminating":        {found: testinput.Object(web, testinput.Terminating)},
		"it is not found":                {afterList: true, afterAnEvent: true},
		"somebody has recreated it":      {found: testinput.Object(web, testinput.Replaced), afterList: true, afterAnEvent: true},
		"a list by label cannot find it": {labelOverwritten: true, afterAnEvent: true},
	} {
		id := testinput.ID(web)
		listed := map[object.ID]*terminatingObject{id: {removal: removalOf(web, deleted), uid: "first", labelOverwritten: c.labelOverwritten}}
		watched := maps.Clone(listed)

		offlineRemover().dropUnlisted(listed, observe.LiveObjects{id: c.found})
		offlineRemover().noteEvent(watched, id, c.found)
		if (len(listed) == 0) != c.afterList || (len(watched) == 0) != c.afterAnEvent {
			t.Errorf("%s: %d objects remain after a list, and %d after an event", name, len(listed), len(watched))
		}
	}
}
