package prune

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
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
