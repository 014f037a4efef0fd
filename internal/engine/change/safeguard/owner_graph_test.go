package safeguard

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichOwnersStillHaveToBeRead(t *testing.T) {
	for name, c := range map[string]struct {
		ownerKind string
		own, want bool
	}{
		"the owner of an object of others":   {ownerKind: "Fleet", want: true},
		"none whose kind was listed":         {ownerKind: "Db"},
		"none of the component's own object": {ownerKind: "Fleet", own: true},
	} {
		child := occupantNamed(database)
		child.own = c.own
		child.OwnerReferences = []metav1.OwnerReference{{APIVersion: "example.org/v1", Kind: c.ownerKind, Name: "main"}}
		graph := offlineSafeguard().newOwnerGraph()
		graph.add(scope{kind: child.id.GroupKind()}, []*occupant{child})

		if got := graph.unreadOwners(); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestTheFateOfAChild(t *testing.T) {
	const fleet = "Fleet.example.org/main"
	for name, c := range map[string]struct {
		vary func(*Safeguard, *occupant)
		want fate
	}{
		"its owner stays":         {func(*Safeguard, *occupant) {}, stays},
		"its owner was recreated": {func(_ *Safeguard, owner *occupant) { owner.UID = "second" }, garbage},
		"the component has deleted the owner": {
			func(g *Safeguard, owner *occupant) {
				owner.id.Name = "other"
				g.AddRemovals(removalList{deletionOf(fleet)})
			}, follows,
		},
		"another component of the run has": {
			func(g *Safeguard, owner *occupant) {
				owner.id.Name = "other"
				g.deletedByPeers = sets.New(testinput.ID(fleet))
			}, follows,
		},
	} {
		g := offlineSafeguard()
		owner := occupantNamed(fleet)
		owner.UID = "first"
		c.vary(&g, owner)
		graph := g.newOwnerGraph()
		graph.add(scope{kind: owner.id.GroupKind()}, []*occupant{owner})

		child := occupantNamed(database)
		child.OwnerReferences = []metav1.OwnerReference{{APIVersion: "example.org/v1", Kind: "Fleet", Name: "main", UID: "first"}}
		if got := graph.fateOf(child); got != c.want {
			t.Errorf("%s: got the fate %d, want %d", name, got, c.want)
		}
	}
}
