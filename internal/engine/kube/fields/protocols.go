package fields

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// WithDefaultProtocols returns managed fields of a built-in object in which each port with an empty protocol has TCP
// instead. The API server lists such a port under the key that was sent, which no live port has.
func WithDefaultProtocols(managed *fieldpath.Set) *fieldpath.Set {
	result := fieldpath.NewSet()
	for path := range managed.All() {
		path = path.Copy()
		for i, element := range path {
			if element.Key == nil {
				continue
			}
			if at := slices.IndexFunc(*element.Key, isEmptyProtocol); at >= 0 {
				key := slices.Clone(*element.Key)
				key[at].Value = value.NewValueInterface("TCP")
				path[i].Key = &key
			}
		}
		result.Insert(path)
	}
	return result
}

func isEmptyProtocol(part value.Field) bool {
	return part.Name == object.ProtocolField && object.IsEmptyProtocol(part.Value.Unstructured())
}
