package diagnosis

import (
	"context"
	"slices"
	"time"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// BindsLate reports whether an object is a PersistentVolumeClaim whose storage class has the
// binding mode WaitForFirstConsumer. Waiting for such a PVC before its pods exist would never end
// (waves-and-readiness.md). Without permission to read the storage class, the events of the PVC tell.
func BindsLate(ctx context.Context, s *session.Access, live *unstructured.Unstructured) (bool, error) {
	// The binding mode is a field of the storage class, so there is none to look up for a PVC that names no class.
	name, _, _ := unstructured.NestedString(live.Object, "spec", "storageClassName")
	if live.GroupVersionKind().GroupKind() != pvcKind || name == "" {
		return false, nil
	}
	if late, known := s.Known.BindsLate.Load(name); known {
		return late, nil
	}

	served, err := s.Cluster.Catalog.TypeFor(ctx, storagev1.SchemeGroupVersion.WithKind("StorageClass"))
	if err != nil {
		return false, s.ConnectionError(err)
	}
	class, err := s.ProviderCluster().Get(ctx, served, "", name)
	if err != nil {
		switch cluster.ReasonOf(err) {
		case cluster.Forbidden:
			return awaitsConsumer(ctx, s, live, name), nil
		case cluster.NotFound:
			// The class may still be created, so this answer is not remembered.
			return false, nil
		}
		return false, s.ConnectionError(err)
	}

	late := class.Object["volumeBindingMode"] == string(storagev1.VolumeBindingWaitForFirstConsumer)
	s.Known.BindsLate.Store(name, late)
	return late, nil
}

// awaitsConsumer reports whether the events of a PVC say that it waits for a pod. It waits for the first event for up
// to OperatorGrace, the time that a controller gets to react to a new object. If none comes, or the events cannot be
// read, the answer is true, because a wait for the PVC's volume might never end.
func awaitsConsumer(ctx context.Context, s *session.Access, pvc *unstructured.Unstructured, class string) bool {
	ctx, cancel := context.WithTimeout(ctx, s.OperatorGrace)
	defer cancel()

	for {
		if volume, _, _ := unstructured.NestedString(pvc.Object, "spec", "volumeName"); volume != "" {
			return false // The PVC has its volume.
		}

		events, err := s.ProviderCluster().List(ctx, cluster.EventType, pvc.GetNamespace(), "")
		if err != nil {
			return true
		}
		if reasons := reasonsAbout(pvc, events); len(reasons) > 0 {
			late := slices.Contains(reasons, string(storagev1.VolumeBindingWaitForFirstConsumer))
			if late {
				// Only this event proves something about the class. Another one may be about this PVC alone.
				s.Known.BindsLate.Store(class, true)
			}
			return late
		}

		select {
		case <-ctx.Done():
			return true
		case <-time.After(eventPause):
		}
		// A PVC gets an existing volume without an event.
		if now, err := s.Cluster.Get(ctx, cluster.PVCType, pvc.GetNamespace(), pvc.GetName()); err == nil {
			pvc = now
		}
	}
}

// eventPause is the time between two looks for the first event of a PVC.
const eventPause = 250 * time.Millisecond

// reasonsAbout returns the reasons of the events about an object.
func reasonsAbout(obj *unstructured.Unstructured, events []unstructured.Unstructured) (reasons []string) {
	for _, event := range events {
		uid, _, _ := unstructured.NestedString(event.Object, "involvedObject", "uid")
		if uid == string(obj.GetUID()) {
			reason, _, _ := unstructured.NestedString(event.Object, "reason")
			reasons = append(reasons, reason)
		}
	}
	return reasons
}

var pvcKind = schema.GroupKind{Kind: "PersistentVolumeClaim"}
