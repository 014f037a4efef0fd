package loss

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// owners are those of each object. One word is both the kind and the UID of an object.
type owners map[string]string

func (o owners) object(name string) *metav1.PartialObjectMetadata {
	found := &metav1.PartialObjectMetadata{}
	for owner := range strings.FieldsSeq(o[name]) {
		found.OwnerReferences = append(found.OwnerReferences, metav1.OwnerReference{APIVersion: "v1", Kind: owner, UID: types.UID(owner)})
	}
	return found
}

func (o owners) read(ref metav1.OwnerReference) (*metav1.PartialObjectMetadata, error) {
	if ref.Kind == "Broken" {
		return nil, errors.New("unreadable")
	}
	return o.object(ref.Kind), nil
}

func TestFindOwnedFollowsOwners(t *testing.T) {
	for name, test := range map[string]struct {
		owners       owners
		owned, fails bool
	}{
		"a long chain counts":              {owners: owners{"Claim": "A", "A": "B", "B": "C", "C": "D", "D": "Ours"}, owned: true},
		"one of several owners is enough":  {owners: owners{"Claim": "A Broken B", "B": "Ours"}, owned: true},
		"a pod ends the chain":             {owners: owners{"Claim": "Pod", "Pod": "Ours"}},
		"a circle ends the chain":          {owners: owners{"Claim": "A", "A": "B", "B": "A"}},
		"an unreadable owner is no answer": {owners: owners{"Claim": "A", "A": "Broken"}, fails: true},
	} {
		dataOwner := DataOwner{ID: ownerID, UID: "Ours"}
		err := dataOwner.FindOwned([]metav1.PartialObjectMetadata{*test.owners.object("Claim")}, test.owners.read)
		if dataOwner.OwnsPVCs() != test.owned || (err != nil) != test.fails {
			t.Errorf("%s: got the claims %v and the error %v", name, dataOwner.PVCs, err)
		}
	}
}
