package preview

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestOnlyStableFieldsOfARolloutAreUnmasked(t *testing.T) {
	content, err := object.DecodeCanonical(`{"spec": {"replicas": 1, "minReadySeconds": 5, "strategy": {"type": "Recreate"}}}`)
	if err != nil {
		t.Fatal(err)
	}
	want := &component.Want{
		ID: object.ID{Group: "apps", Kind: "Deployment"}, Object: &unstructured.Unstructured{Object: content},
		NondeterministicFields: []string{"/spec/strategy/type"},
	}
	for _, pointer := range []string{object.Replicas, "/spec/minReadySeconds", "/spec/strategy"} {
		want.Secrets.Add(pointer)
	}
	if diff := cmp.Diff([]string{object.Replicas}, stableRolloutSecrets(want)); diff != "" {
		t.Error(diff)
	}
}
