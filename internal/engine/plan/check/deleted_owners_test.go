package check

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

func TestWhichDeletionTakesAnObjectAlong(t *testing.T) {
	for name, test := range map[string]struct {
		// owners has the owners of each readable object, separated by spaces. The run deletes the object "pruned".
		owners map[types.UID]string
		isLost bool
	}{
		"it has no owner":                   {map[types.UID]string{"it": ""}, false},
		"its owner is deleted":              {map[types.UID]string{"it": "pruned"}, true},
		"its owner stays":                   {map[types.UID]string{"it": "a", "a": ""}, false},
		"the owner of its owner is deleted": {map[types.UID]string{"it": "a", "a": "pruned"}, true},
		"a later owner stays":               {map[types.UID]string{"it": "pruned a", "a": ""}, false},
		"an earlier owner stays":            {map[types.UID]string{"it": "a pruned", "a": ""}, false},
		"its other owner is gone":           {map[types.UID]string{"it": "pruned gone"}, true},
		"its only owner cannot be read":     {map[types.UID]string{"it": "unreadable"}, false},
		"two owners have the same one":      {map[types.UID]string{"it": "a b", "a": "c", "b": "c", "c": "pruned"}, true},
		"its owners own each other":         {map[types.UID]string{"it": "a", "a": "b pruned", "b": "a"}, false},
	} {
		objects := map[types.UID]*unstructured.Unstructured{}
		for uid, owners := range test.owners {
			var refs []metav1.OwnerReference
			for owner := range strings.FieldsSeq(owners) {
				refs = append(refs, metav1.OwnerReference{UID: types.UID(owner)})
			}
			objects[uid] = &unstructured.Unstructured{}
			objects[uid].SetUID(uid)
			objects[uid].SetOwnerReferences(refs)
		}
		read := func(_ *unstructured.Unstructured, ref metav1.OwnerReference) *unstructured.Unstructured {
			return objects[ref.UID]
		}

		pruned := &unstructured.Unstructured{}
		got := deletions{"pruned": pruned}.ownerOf(objects["it"], read, nil)
		if (got == pruned) != test.isLost || (got == nil) == test.isLost {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
