// Package backup saves and restores a namespace with the requests that Velero sends. A restored PVC gets a new
// volume, so its annotations have to stand for its data.
package backup

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
)

const fieldManager = "velero-server"

// resources are the saved types, in the order of a restore. Jobs are not among them: those of a successful apply have
// finished, and Velero restores no finished Job.
var resources = []schema.GroupVersionResource{
	{Version: "v1", Resource: "persistentvolumeclaims"},
	{Version: "v1", Resource: "serviceaccounts"},
	{Version: "v1", Resource: "secrets"},
	{Version: "v1", Resource: "configmaps"},
	{Group: "apps", Version: "v1", Resource: "deployments"},
	{Group: "apps", Version: "v1", Resource: "statefulsets"},
}

// Backup has the objects of one namespace.
type Backup struct {
	namespace string
	objects   map[schema.GroupVersionResource][]unstructured.Unstructured
}

// Take reads the objects of a namespace.
func Take(tb testing.TB, client dynamic.Interface, namespace string) Backup {
	tb.Helper()
	b := Backup{namespace: namespace, objects: map[schema.GroupVersionResource][]unstructured.Unstructured{}}
	for _, resource := range resources {
		list, err := client.Resource(resource).Namespace(namespace).List(tb.Context(), metav1.ListOptions{})
		if err != nil {
			tb.Fatal(err)
		}
		b.objects[resource] = list.Items
	}
	return b
}

// Restore creates the namespace, and the objects that have some labels; nil selects all. It skips what exists.
func (b Backup) Restore(tb testing.TB, client dynamic.Interface, selector labels.Set) {
	tb.Helper()
	namespace := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace"}}
	namespace.SetName(b.namespace)
	RestoreObject(tb, client.Resource(schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}), namespace)
	for _, resource := range resources {
		for _, saved := range b.objects[resource] {
			if selector.AsSelector().Matches(labels.Set(saved.GetLabels())) {
				RestoreObject(tb, client.Resource(resource).Namespace(b.namespace), &saved)
			}
		}
	}
}

// MappedTo returns the backup for a restore into another namespace. Like Velero, it changes no object's content.
func (b Backup) MappedTo(namespace string) Backup {
	mapped := Backup{namespace: namespace, objects: map[schema.GroupVersionResource][]unstructured.Unstructured{}}
	for resource, objects := range b.objects {
		for _, saved := range objects {
			obj := saved.DeepCopy()
			obj.SetNamespace(namespace)
			mapped.objects[resource] = append(mapped.objects[resource], *obj)
		}
	}
	return mapped
}

// RestoreObject creates an object unless it exists, and then gives it its former field managers.
func RestoreObject(tb testing.TB, client dynamic.ResourceInterface, saved *unstructured.Unstructured) {
	tb.Helper()
	_, err := client.Create(tb.Context(), asNew(saved), metav1.CreateOptions{FieldManager: fieldManager})
	if apierrors.IsAlreadyExists(err) {
		return
	}
	if err != nil {
		tb.Fatal(err)
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"managedFields": saved.GetManagedFields()}})
	if err == nil {
		_, err = client.Patch(tb.Context(), saved.GetName(), types.MergePatchType, patch, metav1.PatchOptions{FieldManager: fieldManager})
	}
	if err != nil {
		tb.Fatal(err)
	}
}

// asNew returns an object without what ties it to the former one.
func asNew(saved *unstructured.Unstructured) *unstructured.Unstructured {
	obj := saved.DeepCopy()
	delete(obj.Object, "status")
	for _, field := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "ownerReferences"} {
		unstructured.RemoveNestedField(obj.Object, "metadata", field)
	}
	obj.SetLabels(labels.Merge(obj.GetLabels(), labels.Set{"velero.io/backup-name": "daily", "velero.io/restore-name": "daily-1"}))
	if obj.GetKind() == "PersistentVolumeClaim" {
		unstructured.RemoveNestedField(obj.Object, "spec", "volumeName")
		annotations := obj.GetAnnotations()
		maps.DeleteFunc(annotations, func(key, _ string) bool { return strings.Contains(key, "kubernetes.io/") })
		obj.SetAnnotations(annotations)
	}
	return obj
}
