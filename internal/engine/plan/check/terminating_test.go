package check

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
)

func TestSpreadDeletions(t *testing.T) {
	ids := []object.ID{
		{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: "type"},
		{Kind: "Namespace", Name: "shop"},
		{Group: "example.org", Kind: "Widget", Namespace: "shop", Name: "widget"},
		{Group: "example.com", Kind: "Widget", Namespace: "other", Name: "stranger"},
		{Kind: "ConfigMap", Namespace: "shop", Name: "settings"},
	}
	for name, test := range map[string]struct {
		deleted string
		want    []string
	}{
		"nothing is being deleted":      {"", nil},
		"a type takes its instances":    {"type", []string{"type", "widget"}},
		"a Namespace takes its content": {"shop", []string{"settings", "shop", "widget"}},
		"an instance takes nothing":     {"widget", []string{"widget"}},
	} {
		t.Run(name, func(t *testing.T) {
			live := observe.LiveObjects{}
			for _, id := range ids {
				spec := map[string]any{"group": "example.org", "names": map[string]any{"kind": "Widget"}}
				live[id] = &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
				if id.Name == test.deleted {
					live[id].SetDeletionTimestamp(new(metav1.Now()))
				}
			}
			spreadDeletions(live)
			var got []string
			for id, obj := range live {
				if obj.GetDeletionTimestamp() != nil {
					got = append(got, id.Name)
				}
			}
			slices.Sort(got)
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}
