package object

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

var (
	accountKind = schema.GroupKind{Kind: "ServiceAccount"}
	cronJobKind = schema.GroupKind{Group: "batch", Kind: "CronJob"}
)

// PodsMayNeed reports whether [NeededByPods] can return an object of this kind.
func PodsMayNeed(id ID) bool {
	return IsConfig(id) || id.GroupKind() == accountKind || id.GroupKind() == PVCKind
}

// NeededByPods returns the objects that a Pod names, or the pod template of a workload. These are
// ConfigMaps, Secrets, PVCs and the service account.
func NeededByPods(obj *unstructured.Unstructured) []ID {
	var ids []ID
	add := func(kind string, parent map[string]any, path ...string) {
		if name, _, _ := unstructured.NestedString(parent, path...); name != "" {
			ids = append(ids, ID{Kind: kind, Namespace: obj.GetNamespace(), Name: name})
		}
	}

	pod := podSpecOf(obj)
	for _, config := range ConfigReadBy(pod) {
		ids = append(ids, ID{Kind: config.Kind, Namespace: obj.GetNamespace(), Name: config.Name})
	}
	add(accountKind.Kind, pod, "serviceAccountName")
	jsonvalue.EachMap(pod["imagePullSecrets"], func(secret map[string]any) { add(SecretKind.Kind, secret, "name") })
	jsonvalue.EachMap(pod["volumes"], func(volume map[string]any) {
		add(PVCKind.Kind, volume, "persistentVolumeClaim", "claimName")
		add(SecretKind.Kind, volume, "csi", "nodePublishSecretRef", "name")
		add(SecretKind.Kind, volume, "azureFile", "secretName")
		// Many types of volumes, such as cephfs and iscsi, have a secretRef.
		for driver := range volume {
			add(SecretKind.Kind, volume, driver, "secretRef", "name")
		}
	})
	return ids
}

// PodsRequire reports whether [NeededByPods] has an object of this kind and name, and not only as an optional one.
func PodsRequire(obj *unstructured.Unstructured, needed ID) bool {
	required := 0
	for _, id := range NeededByPods(obj) {
		if id.Kind == needed.Kind && id.Name == needed.Name {
			required++
		}
	}
	for _, read := range ConfigReadByPods(obj) {
		if read.Optional && read.Kind == needed.Kind && read.Name == needed.Name {
			required--
		}
	}
	return required > 0
}

// ConfigReadByPods is [ConfigReadBy] for a Pod, or for the pod template of a workload.
func ConfigReadByPods(obj *unstructured.Unstructured) []ConfigRead {
	return ConfigReadBy(podSpecOf(obj))
}

// SecretReferences returns the names and keys of the Secrets that a Pod or a pod template uses.
func SecretReferences(obj *unstructured.Unstructured) (texts []string) {
	for _, id := range NeededByPods(obj) {
		if id.GroupKind() == SecretKind {
			texts = append(texts, id.Name)
		}
	}

	for _, config := range ConfigReadBy(podSpecOf(obj)) {
		if config.Kind == SecretKind.Kind {
			texts = append(texts, config.Keys...)
		}
	}
	return texts
}

// podSpecOf returns the specification of a Pod, or of the pods of a workload; nil for other objects.
func podSpecOf(obj *unstructured.Unstructured) map[string]any {
	path := []string{"spec", "template", "spec"}
	switch obj.GroupVersionKind().GroupKind() {
	case PodKind:
		path = []string{"spec"}
	case cronJobKind:
		path = append([]string{"spec", "jobTemplate"}, path...)
	}
	found, _, _ := unstructured.NestedFieldNoCopy(obj.Object, path...)
	spec, _ := found.(map[string]any)
	return spec
}
