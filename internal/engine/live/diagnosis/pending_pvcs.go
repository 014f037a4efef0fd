package diagnosis

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// pendingPVCLines names the pending PVCs of a workload's unscheduled pods, with their events. The message of the
// scheduler does not name them.
func pendingPVCLines(
	ctx context.Context, s *session.Access, f *Descendants, workload *unstructured.Unstructured, pods []*corev1.Pod,
) []string {
	var lines []string
	seen := map[string]bool{}
	for _, pod := range pods[:min(len(pods), podLimit)] {
		for _, volume := range pod.Spec.Volumes {
			name := pvcName(pod, volume)
			if name == "" || seen[name] {
				continue
			}
			seen[name] = true

			pvc, err := s.ProviderCluster().Get(ctx, cluster.PVCType, pod.Namespace, name)
			if err != nil || jsonvalue.MapIn(pvc.Object, "status")["phase"] != string(corev1.ClaimPending) {
				continue
			}
			class, _ := classOf(pvc.Object)
			lines = append(lines, fmt.Sprintf("   PVC %s   Pending, with %s", name, classText(class)))
			lines = append(lines, f.EventLines(pvc.GetUID(), s.Now(), lines)...)

			// The user may have corrected a wrong storage class in a StatefulSet, which does not reach its existing
			// PVCs.
			wanted := otherClass(ctx, s, pvcTemplate(workload, volume.Name), pvc)
			if wanted != "" {
				lines = append(lines,
					fmt.Sprintf(" Its template has %s, but a PVC keeps its class. This PVC has no volume yet. To recreate it, run:", wanted),
					// Both come back under the same names. Without --wait=false, kubectl might wait for the new ones to
					// vanish.
					fmt.Sprintf("     kubectl delete pvc/%s pod/%s --namespace %s --wait=false", name, pod.Name, pod.Namespace))
			}
		}
	}
	return lines
}

// pvcName returns the name of the PVC behind a volume; empty if there is none.
func pvcName(pod *corev1.Pod, volume corev1.Volume) string {
	switch {
	case volume.PersistentVolumeClaim != nil:
		return volume.PersistentVolumeClaim.ClaimName
	case volume.Ephemeral != nil:
		// This is how Kubernetes names the PVC of a generic ephemeral volume.
		return pod.Name + "-" + volume.Name
	}
	return ""
}

// pvcTemplate returns the template of a StatefulSet for a volume; nil if there is none.
func pvcTemplate(workload *unstructured.Unstructured, volume string) (found map[string]any) {
	if workload == nil || workload.GroupVersionKind().GroupKind() != object.StatefulSetKind {
		return nil
	}
	jsonvalue.EachMap(jsonvalue.MapIn(workload.Object, "spec")["volumeClaimTemplates"], func(template map[string]any) {
		if jsonvalue.MapIn(template, "metadata")["name"] == volume {
			found = template
		}
	})
	return found
}

// otherClass describes the storage class of a PVC template if its PVC is known to have another one, and can safely be
// recreated. It is empty otherwise. template may be nil.
func otherClass(
	ctx context.Context, s *session.Access, template map[string]any, pvc *unstructured.Unstructured,
) string {
	has, _ := classOf(pvc.Object)
	wanted, isSet := classOf(template)
	namesVolume := jsonvalue.MapIn(pvc.Object, "spec")["volumeName"] != nil
	switch {
	case template == nil, has == wanted, namesVolume:
		// A PVC that names a volume may have data, so nobody must be advised to delete it.
		return ""
	case isSet:
		return classText(wanted)
	case mayBeDefault(ctx, s, has):
		// The template names no class, so Kubernetes has given the PVC the default one.
		return ""
	}
	return "the default storage class"
}

// mayBeDefault reports whether a storage class is a default one, or cannot be read. One that does not exist is none.
func mayBeDefault(ctx context.Context, s *session.Access, name string) bool {
	served, err := s.Cluster.Catalog.TypeFor(ctx, storagev1.SchemeGroupVersion.WithKind("StorageClass"))
	if err != nil {
		return true
	}
	class, err := s.ProviderCluster().Get(ctx, served, "", name)
	if err != nil {
		return cluster.ReasonOf(err) != cluster.NotFound
	}

	annotations := class.GetAnnotations()
	return annotations["storageclass.kubernetes.io/is-default-class"] == "true" ||
		annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true"
}

// classOf returns the storage class of a PVC or a template, and whether it names one. As in Kubernetes, the old
// annotation wins over the field.
func classOf(pvc map[string]any) (class string, isSet bool) {
	class, isSet, _ = unstructured.NestedString(pvc, "metadata", "annotations", corev1.BetaStorageClassAnnotation)
	if !isSet {
		class, isSet, _ = unstructured.NestedString(pvc, "spec", "storageClassName")
	}
	return class, isSet
}

func classText(class string) string {
	if class == "" {
		return "no storage class"
	}
	return fmt.Sprintf("storage class %q", class)
}
