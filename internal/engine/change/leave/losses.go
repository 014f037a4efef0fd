package leave

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Loss is data, such as a PVC, that a plan names in a warning and in its overview. An apply may only destroy what its
// plan has named.
type Loss struct {
	loss.Data
	// DataOwner is the object whose request destroys the data.
	DataOwner object.ID
	Cause     Cause
	// Orphaned means that the PVC of a custom resource has a delete policy that keeps it. Kubernetes would still
	// delete it with its owner, so it blocks that deletion.
	Orphaned bool
	// Unwanted means that the data owner is deleted because it has the reconcile policy absent.
	Unwanted bool
}

// Cause is the kind of request that destroys data.
type Cause int

// The causes. A purge deletes an object with the annotation purge-order when its work is done. PurgeOfNew is the purge
// of an object that the same apply creates. MayUpdate is an update whose content is known only at apply.
const (
	Deletion Cause = iota
	Recreation
	Purge
	PurgeOfNew
	Update
	MayUpdate
)

// Losses are all data that a plan names. Like planned values, they depend only on the configuration and
// on prior state. So Terraform's second plan names nothing that the approved one has not.
type Losses []Loss

// NamedLosses returns the existing data that the apply may destroy. That excludes what it creates and then purges.
func (l Losses) NamedLosses() (namedLosses loss.NamedLosses) {
	for _, lost := range l {
		if lost.Cause != PurgeOfNew {
			namedLosses = append(namedLosses, lost.Data)
		}
	}
	return namedLosses
}

// Keys returns the sorted keys of the existing data that the apply may destroy.
func (l Losses) Keys() []string {
	return slices.Compact(slices.Sorted(slices.Values(loss.Keys(l.NamedLosses()))))
}

// Sure returns the losses that do not depend on content which is known only at apply.
func (l Losses) Sure() Losses {
	return slices.DeleteFunc(slices.Clone(l), func(lost Loss) bool { return lost.Cause == MayUpdate })
}

// Among returns the losses with one of the keys.
func (l Losses) Among(keys []string) Losses {
	return slices.DeleteFunc(slices.Clone(l), func(lost Loss) bool {
		return !slices.Contains(keys, lost.ID.String())
	})
}
