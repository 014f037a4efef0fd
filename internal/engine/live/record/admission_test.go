package record

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestAWriteKeepsNoCopyOfTheFormerRecord(t *testing.T) {
	secret := &unstructured.Unstructured{}
	secret.SetAnnotations(map[string]string{"team": "shop", object.LastAppliedAnnotation: `{"data": {"record": "former"}}`})
	if diff := cmp.Diff(map[string]string{"team": "shop"}, foreignMetadataOf(secret).annotations); diff != "" {
		t.Error(diff)
	}
}
