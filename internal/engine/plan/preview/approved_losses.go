package preview

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

// Keys returns the sorted keys of the existing data that the apply may destroy.
func (l Losses) Keys() []string {
	return slices.Compact(slices.Sorted(slices.Values(loss.Keys(l.NamedLosses()))))
}

// sure returns the losses that do not depend on content which is known only at apply.
func (l Losses) sure() Losses {
	return slices.DeleteFunc(slices.Clone(l), func(lost Loss) bool { return lost.Cause == MayUpdate })
}

// Among returns the losses with one of the keys.
func (l Losses) Among(keys []string) Losses {
	return slices.DeleteFunc(slices.Clone(l), func(lost Loss) bool {
		return !slices.Contains(keys, lost.ID.String())
	})
}
