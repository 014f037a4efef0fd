package diagnosis

import (
	"context"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// BindsLate reports whether an object is a PersistentVolumeClaim whose storage class has the
// binding mode WaitForFirstConsumer. Waiting for such a claim before its pods exist would never end
// (CONTRACT.md, "Readiness"). Without permission to read the storage class, the answer is false.
func BindsLate(ctx context.Context, s *session.Access, live *unstructured.Unstructured) (bool, error) {
	name, _, _ := unstructured.NestedString(live.Object, "spec", "storageClassName")
	if live.GroupVersionKind().GroupKind() != claimKind || name == "" {
		return false, nil
	}
	if late, known := s.Known.BindsLate.Load(name); known {
		return late, nil
	}
	served, err := s.Cluster.Catalog.TypeFor(ctx, storagev1.SchemeGroupVersion.WithKind("StorageClass"))
	if err != nil {
		return false, s.ConnectionError(err)
	}
	class, err := s.Cluster.Get(ctx, served, "", name)
	if err != nil {
		switch cluster.ReasonOf(err) {
		case cluster.Forbidden, cluster.NotFound:
			return false, nil
		}
		return false, s.ConnectionError(err)
	}
	late := class.Object["volumeBindingMode"] == string(storagev1.VolumeBindingWaitForFirstConsumer)
	s.Known.BindsLate.Store(name, late)
	return late, nil
}

var claimKind = schema.GroupKind{Kind: "PersistentVolumeClaim"}
