package fieldmanager

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Divide returns the fields that a takeover takes from the managers that takes selects, and those that managers keep.
// A field with two managers can be in both sets. keep is that of [Owner.Takeable].
func (all Owners) Divide(takes func(Entry) bool, keep *fieldpath.Set) (taken, held *fieldpath.Set, _ error) {
	taken = fieldpath.NewSet()
	held = fieldpath.NewSet()
	for _, owner := range all {
		takeable, stays, err := owner.Takeable(keep)
		if err != nil {
			return nil, nil, err
		}

		held = held.Union(stays)
		if takes(owner.Entry) {
			taken = taken.Union(takeable)
		} else {
			held = held.Union(takeable)
		}
	}
	return taken, held, nil
}

// Takeable divides the fields of an entry into those that may be taken over and those that stay with its manager.
// Fields stay if [mustStay] says so (reading-a-plan.md), or if they are in keep, which may
// be nil. A list item or a map around such fields of keep stays, too, unless the entry loses another field in it.
func (o Owner) Takeable(keep *fieldpath.Set) (taken, stays *fieldpath.Set, err error) {
	all, err := o.Fields()
	if err != nil {
		return nil, nil, err
	}

	stays = fieldpath.NewSet()
	all.Iterate(func(path fieldpath.Path) {
		if mustStay(path) || (keep != nil && keep.Has(path)) {
			stays.Insert(path.Copy())
		}
	})
	if keep == nil {
		return all.Difference(stays), stays, nil
	}

	// An apply removes an item of ours that the manifest lacks, whoever manages its fields. So an ignored variable
	// would not survive the takeover of its item in env.
	surroundsKept := func(path fieldpath.Path) bool { return !below(keep, path).Empty() }
	takenLeaves := fieldpath.NewSet()
	for path := range all.Leaves().Difference(stays).All() {
		if !surroundsKept(path) {
			takenLeaves.Insert(path.Copy())
		}
	}
	for path := range all.All() {
		if surroundsKept(path) && below(takenLeaves, path).Empty() {
			stays.Insert(path.Copy())
		}
	}
	return all.Difference(stays), stays, nil
}

// below returns the fields of a set that continue a path, without that path.
func below(set *fieldpath.Set, path fieldpath.Path) *fieldpath.Set {
	for _, element := range path {
		set = set.WithPrefix(element)
	}
	return set
}

// mustStay reports whether a field must stay with its manager. Finalizers and owner
// references bind other controllers, removing the annotation of `kubectl rollout restart` would
// restart all pods, and a CA bundle is injected by whoever signs for the webhook. In a custom resource without the
// subresource, an update could also remove a status that somebody has set, which no plan shows.
func mustStay(path fieldpath.Path) bool {
	inMetadata := len(path) > 1 && isField(path[0], "metadata")
	if inMetadata && (isField(path[1], "finalizers") || isField(path[1], "ownerReferences")) {
		return true
	}

	last := path[len(path)-1]
	return isField(path[0], "status") || isField(last, "caBundle") || isField(last, object.RestartedAtAnnotation)
}

func isField(element fieldpath.PathElement, name string) bool {
	return element.FieldName != nil && *element.FieldName == name
}
