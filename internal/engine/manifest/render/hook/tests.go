package hook

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
)

// Test is the event of the hooks that test a release.
const Test = "test"

// Tests returns copies of the test hooks. Like Helm, it sorts them by weight, name and kind.
func Tests(objects []Object) []object.Manifest {
	isNoTest := func(o Object) bool { return o.Settings == nil || !o.Settings.On(Test) }
	tests := slices.DeleteFunc(slices.Clone(objects), isNoTest)
	slices.SortStableFunc(tests, func(a, b Object) int {
		return cmp.Or(
			cmp.Compare(a.Settings.weight, b.Settings.weight),
			cmp.Compare(a.Object.GetName(), b.Object.GetName()),
			cmp.Compare(helmlib.KindRank(a.Object.GetKind()), helmlib.KindRank(b.Object.GetKind())),
		)
	})

	var manifests []object.Manifest
	for _, o := range tests {
		copied := object.Manifest{Object: o.Object.DeepCopy(), Origin: o.Origin, Substituted: o.Substituted}
		manifests = append(manifests, copied)
	}
	return manifests
}

// IsTest reports whether a live object is a test hook whose deletion deletes no other objects or data.
func IsTest(live *unstructured.Unstructured) bool {
	found := SettingsOf(live.Object)
	return found != nil && found.On(Test) && !loss.DeletionCascades(live.GroupVersionKind().GroupKind())
}
