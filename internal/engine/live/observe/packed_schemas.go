package observe

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// PackedSchemas returns the live schemas of a component's CRDs by key. State has only their digests, and a
// plan must not ask the cluster for planned values. A CRD whose schema can contain a secret is left out.
// former is the result of an earlier refresh, if there is one.
func PackedSchemas(rec *record.Record, live map[object.ID]*unstructured.Unstructured, former map[string][]byte) (map[string][]byte, error) {
	if record.IsRelease(rec) {
		// Helm does not say which of its values are secret.
		return nil, nil
	}
	all := map[string][]byte{}
	for _, item := range rec.Inventory {
		if item.ID.GroupKind() != crd.Kind || live[item.ID] == nil || item.Shared || item.Phase != record.ItemReady ||
			len(rec.MaskedValues[item.Key]) > 0 {
			continue
		}
		packed, err := crd.Pack(live[item.ID], former[item.Key])
		if err != nil {
			return nil, err
		}
		all[item.Key] = packed
	}
	return all, nil
}
