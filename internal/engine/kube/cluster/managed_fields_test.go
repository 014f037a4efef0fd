package cluster

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichVersionATakeoverWrites(t *testing.T) {
	t.Parallel()
	type entries = []metav1.ManagedFieldsEntry
	update := func(manager, version string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, APIVersion: version, Operation: metav1.ManagedFieldsOperationUpdate}
	}
	apply := func(manager, subresource string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager:     manager,
			APIVersion:  "applied",
			Operation:   metav1.ManagedFieldsOperationApply,
			Subresource: subresource,
		}
	}

	for name, c := range map[string]struct {
		entries entries
		want    string
	}{
		"our apply decides":                  {entries{update("a", "v1"), apply("we", "")}, "applied"},
		"the taken entries agree":            {entries{update("a", "v1"), update("b", "v1")}, "v1"},
		"they disagree":                      {entries{update("a", "v1"), update("b", "v2")}, "manifest"},
		"an apply that stays has no say":     {entries{apply("operator", ""), update("a", "v1")}, "v1"},
		"nor has our update that stays":      {entries{update("we", "v2"), update("a", "v1")}, "v1"},
		"nor has our apply of a subresource": {entries{apply("we", "scale"), update("a", "v1")}, "v1"},
	} {
		ofManifest := object.Type{GVK: schema.GroupVersionKind{Version: "manifest"}}
		if got := takeoverVersion(c.entries, sets.New("a", "b"), "we", ofManifest); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
