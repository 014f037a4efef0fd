package prune

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestDependentsRememberChainsOfOwners(t *testing.T) {
	owned := func(name string, owners ...types.UID) (item metav1.PartialObjectMetadata) {
		item.Name, item.UID = name, types.UID(name)
		for _, owner := range owners {
			item.OwnerReferences = append(item.OwnerReferences, metav1.OwnerReference{UID: owner})
		}
		return item
	}
	deps := &dependents{candidates: map[scope][]metav1.PartialObjectMetadata{}, gone: map[types.UID]bool{"pool": true}}
	deps.candidates[scope{}] = []metav1.PartialObjectMetadata{owned("pool", "other")} // The deleted pool had an owner itself.
	step := func(want []string, items ...metav1.PartialObjectMetadata) {
		t.Helper()
		deps.setCandidates(scope{}, items)
		var got []string
		doomed := deps.findDoomed()
		for _, name := range []string{"set", "machine", "shared", "released", "child", "stranger"} {
			if _, isDoomed := doomed[scope{}.idOf(owned(name))]; isDoomed {
				got = append(got, name)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Error(diff)
		}
	}
	step([]string{"set", "machine", "released", "child"}, owned("machine", "set"), owned("set", "pool"), owned("shared", "pool", "other"),
		owned("released", "pool"), owned("child", "released"), owned("stranger", "other"))
	step([]string{"machine"}, owned("machine", "set"), owned("released"), owned("child", "released"), owned("stranger", "shared"))
	step(nil)
}

func TestWhoseDependentsAStageWaitsFor(t *testing.T) {
	for name, c := range map[string]struct {
		removal *leave.Fate
		want    bool
	}{
		"those of a deleted custom resource": {removalOf(database, deleted), true},
		"not those of one that stays":        {removalOf(database, orphaned), false},
		"nor of one that loses a patch":      {&leave.Fate{Item: removalOf(database, patched).Item}, false},
		"nor those of a built-in kind":       {removalOf(web, deleted), false},
	} {
		if got := offlineRemover().deletesCustomResource(c.removal); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

// This run has deleted the owner with the UID "gone". An earlier one has deleted the pools "local" and "global".
func TestWhichMachinesGoWithTheirPool(t *testing.T) {
	named := func(name string) metav1.OwnerReference {
		return metav1.OwnerReference{APIVersion: "example.org/v1", Kind: "Pool", Name: name, UID: types.UID(name)}
	}
	type owners = []metav1.OwnerReference
	for name, c := range map[string]struct {
		owners            owners
		terminating, want bool
	}{
		"its only pool is gone":                 {owners: owners{named("gone")}, want: true},
		"it has a second pool":                  {owners: owners{named("gone"), named("other")}},
		"it is terminating despite that":        {owners{named("gone"), named("other")}, true, true},
		"it is terminating for another pool":    {owners: owners{named("other")}, terminating: true},
		"its pool in the namespace has gone":    {owners{named("local")}, true, true},
		"its cluster-scoped pool has gone":      {owners{named("global")}, true, true},
		"a new pool with that name has made it": {owners: owners{named("local")}},
	} {
		machine := metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", UID: "machine", OwnerReferences: c.owners}}
		if c.terminating {
			machine.DeletionTimestamp = new(metav1.Now())
		}
		deps := &dependents{
			owners:     map[object.ID]bool{testinput.ID("Pool.example.org/shop/local"): true, testinput.ID("Pool.example.org/global"): true},
			candidates: map[scope][]metav1.PartialObjectMetadata{{}: {machine}},
			gone:       map[types.UID]bool{"gone": true},
		}
		if got := len(deps.findDoomed()) > 0; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
