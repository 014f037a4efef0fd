package notice

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// withEmptied adds the parts of an object that lose all of their fields. An empty part can be invalid, such
// as a probe without a handler.
func withEmptied(leaving *fieldpath.Set, live *typed.TypedValue) *fieldpath.Set {
	all, err := live.ToFieldSet()
	if err != nil {
		return leaving
	}
	rest, emptied := all.Leaves().RecursiveDifference(leaving), fieldpath.NewSet()
	leaving.Iterate(func(path fieldpath.Path) {
		for i := range path {
			if !fields.Reaches(rest, path[:i+1]) {
				emptied.Insert(path[:i+1].Copy())
				return
			}
		}
	})
	return leaving.Union(emptied)
}
