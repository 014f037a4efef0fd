package object

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// PodTemplateAt returns the JSON pointer to the pod template in objects of a kind. For a Pod, it is empty. ok is
// false if the kind is not a workload of Kubernetes. The pointer is then the usual one, which many custom resources
// have.
func PodTemplateAt(kind schema.GroupKind) (pointer string, ok bool) {
	switch {
	case kind == PodKind:
		return "", true
	case kind == cronJobKind:
		return "/spec/jobTemplate/spec/template", true
	}
	// A ControllerRevision is in the group apps, but is no workload.
	return "/spec/template", ControlsPods(kind) && kind.Kind != "ControllerRevision"
}

// PodOf returns a Pod like those that the controller of a workload creates, or a Pod itself. It returns nil for other
// objects, and for workloads that create no pods now.
func PodOf(obj *unstructured.Unstructured) *corev1.Pod {
	kind := obj.GroupVersionKind().GroupKind()
	pointer, ok := PodTemplateAt(kind)
	if !ok || isIdle(obj) {
		return nil
	}

	content := obj.Object
	if pointer != "" {
		value, _ := jsonvalue.ValueAt(obj.Object, pointer)
		content, _ = value.(map[string]any)
	}
	var template corev1.PodTemplateSpec
	if content == nil {
		return nil // The workload has no template.
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, &template); err != nil {
		return nil // The template is invalid, so no controller would create a pod from it.
	}

	pod := &corev1.Pod{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: PodKind.Kind}, Spec: template.Spec}
	// A fixed name keeps the answers of the API server the same in every plan.
	pod.Name = obj.GetName()
	pod.Namespace = obj.GetNamespace()
	pod.Labels = template.Labels
	pod.Annotations = template.Annotations
	if kind != PodKind {
		pod.Name += "-0" // Policies often make exceptions for names such as web-*.
	}

	// Policies often refuse pods without a controller. The pods of Deployments and CronJobs belong to an object in
	// between.
	controller := cmp.Or(map[string]string{"Deployment": "ReplicaSet", "CronJob": "Job"}[kind.Kind], kind.Kind)
	pod.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: obj.GetAPIVersion(),
		Kind:       controller,
		Name:       obj.GetName(),
		UID:        "00000000-0000-0000-0000-000000000000",
		Controller: new(true),
	}}

	// A StatefulSet gives its pods a volume for each PVC template, which replaces a volume of the same name.
	pvcTemplates, _ := jsonvalue.ValueAt(obj.Object, "/spec/volumeClaimTemplates")
	jsonvalue.EachMap(pvcTemplates, func(pvc map[string]any) {
		name, _, _ := unstructured.NestedString(pvc, "metadata", "name")
		others := slices.DeleteFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == name })
		pod.Spec.Volumes = append(others, corev1.Volume{
			Name: name,
			VolumeSource: corev1.VolumeSource{
				PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvcNameOf(pod, name)},
			},
		})
	})
	return pod
}

// pvcNameOf returns the name of the PVC that a StatefulSet creates from a template for a Pod of [PodOf]. It is empty
// for the pods of other workloads.
func pvcNameOf(pod *corev1.Pod, template string) string {
	if owner := metav1.GetControllerOf(pod); owner == nil || owner.Kind != StatefulSetKind.Kind {
		return ""
	}
	return template + "-" + pod.Name
}

// isIdle reports whether a workload has no replicas, or is suspended or paused.
func isIdle(obj *unstructured.Unstructured) bool {
	is := func(pointer, text string) bool {
		value, found := jsonvalue.ValueAt(obj.Object, pointer)
		return found && LeafText(value) == text
	}
	return is("/spec/replicas", "0") || is("/spec/suspend", "true") || is("/spec/paused", "true")
}

// Requirement is an object without which a pod does not start.
type Requirement struct {
	ID ID
	// Keys are those that a ConfigMap or a Secret must have.
	Keys []string
}

// RequiredBy returns what a Pod of [PodOf] requires, each object once. Unlike [NeededByPods], it leaves out optional
// references, secrets for pulling images, volumes that no container mounts, and the PVCs that a StatefulSet creates.
func RequiredBy(pod *corev1.Pod) []Requirement {
	var r requirements
	spec, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&pod.Spec) // A typed value always converts.
	reads := ConfigReadBy(spec)
	addReads := func(volume string) {
		for _, read := range reads {
			if read.Volume == volume && !read.Optional {
				r.add(ID{Kind: read.Kind, Namespace: pod.Namespace, Name: read.Name}, read.Keys...)
			}
		}
	}

	account := cmp.Or(pod.Spec.ServiceAccountName, pod.Spec.DeprecatedServiceAccount)
	r.add(ID{Kind: accountKind.Kind, Namespace: pod.Namespace, Name: account})
	r.add(ID{Group: "scheduling.k8s.io", Kind: "PriorityClass", Name: pod.Spec.PriorityClassName})
	if class := pod.Spec.RuntimeClassName; class != nil {
		r.add(ID{Group: "node.k8s.io", Kind: "RuntimeClass", Name: *class})
	}
	addReads("") // These are the environment variables.

	mounted := map[string]bool{}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		for _, mount := range container.VolumeMounts {
			mounted[mount.Name] = true
		}
	}
	for _, volume := range pod.Spec.Volumes {
		if pvc := volume.PersistentVolumeClaim; pvc != nil && pvc.ClaimName != pvcNameOf(pod, volume.Name) {
			// The scheduler needs a PVC even if no container mounts it. One with the name from pvcNameOf need not exist
			// yet, because the StatefulSet creates it from a template.
			r.add(ID{Kind: PVCKind.Kind, Namespace: pod.Namespace, Name: pvc.ClaimName})
		} else if mounted[volume.Name] {
			addReads(volume.Name)
		}
	}
	return r.all
}

// requirements collects the result of [RequiredBy].
type requirements struct{ all []Requirement }

// add adds an object, or further keys to one that is already required. An ID without a name comes from a field that the
// pod does not set, and is skipped.
func (r *requirements) add(id ID, keys ...string) {
	if i := slices.IndexFunc(r.all, func(known Requirement) bool { return known.ID == id }); i >= 0 {
		r.all[i].Keys = append(r.all[i].Keys, keys...)
	} else if id.Name != "" {
		r.all = append(r.all, Requirement{id, keys})
	}
}
