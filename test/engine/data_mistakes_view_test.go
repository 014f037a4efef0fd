package engine_test

import (
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// clusterView has the objects of a [ledgerStory] that are not being deleted, by their IDs.
type clusterView map[string]*unstructured.Unstructured

func coreResource(name string) schema.GroupVersionResource {
	return schema.GroupVersionResource{Version: "v1", Resource: name}
}

func appsResource(name string) schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: name}
}

// listedWithDeleted returns the objects of a resource in a namespace. A kind that is not served has none.
func (l *ledgerStory) listedWithDeleted(resource schema.GroupVersionResource, namespace string) []unstructured.Unstructured {
	l.Helper()
	list, err := l.others.Dynamic().Resource(resource).Namespace(namespace).List(l.Context(), metav1.ListOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	l.must(err)
	return list.Items
}

// listed returns the objects of a resource in a namespace that are not being deleted.
func (l *ledgerStory) listed(resource schema.GroupVersionResource, namespace string) []unstructured.Unstructured {
	l.Helper()
	return slices.DeleteFunc(l.listedWithDeleted(resource, namespace), func(item unstructured.Unstructured) bool {
		return item.GetDeletionTimestamp() != nil
	})
}

// look reads all kinds that the chart can have.
func (l *ledgerStory) look() clusterView {
	l.Helper()
	view := clusterView{}
	add := func(live *unstructured.Unstructured) {
		if live != nil && live.GetDeletionTimestamp() == nil {
			view[object.IDOf(live).String()] = live
		}
	}

	resources := []schema.GroupVersionResource{
		coreResource("configmaps"), coreResource("secrets"), coreResource("persistentvolumeclaims"),
		appsResource("deployments"), appsResource("statefulsets"),
		{Group: "networking.k8s.io", Version: "v1", Resource: "networkpolicies"}, l.databases(),
	}
	for _, namespace := range l.targets() {
		live := l.live("Namespace/" + namespace)
		if live == nil {
			continue
		}
		add(live)
		for _, resource := range resources {
			for _, item := range l.listed(resource, namespace) {
				add(&item)
			}
		}
	}

	if l.plot.operator != "" {
		add(l.live(l.operatorKey()))
		add(l.live(l.crdKey()))
	}
	return view
}

func (l *ledgerStory) operatorKey() string {
	return "Deployment.apps/" + l.namespace + "/" + operatorName
}

func (l *ledgerStory) crdKey() string {
	return "CustomResourceDefinition.apiextensions.k8s.io/databases." + l.group
}

// ownerOf returns the object that Kubernetes takes for the owner of another; nil if there is none.
func (v clusterView) ownerOf(live *unstructured.Unstructured) *unstructured.Unstructured {
	for _, reference := range live.GetOwnerReferences() {
		for _, owner := range v {
			if owner.GetUID() == reference.UID {
				return owner
			}
		}
	}
	return nil
}

// claimOfServer returns the ID of the PVC that the only pod of a workload mounts; empty if it has none.
func claimOfServer(server *unstructured.Unstructured) (id string) {
	prefix := "PersistentVolumeClaim/" + server.GetNamespace() + "/"
	jsonvalue.EachMap(jsonvalue.At(server.Object, "spec", "template", "spec", "volumes"), func(volume map[string]any) {
		id = fmt.Sprint(prefix, jsonvalue.At(volume, "persistentVolumeClaim", "claimName"))
	})
	jsonvalue.EachMap(jsonvalue.At(server.Object, "spec", "volumeClaimTemplates"), func(template map[string]any) {
		id = fmt.Sprintf("%s%s-%s-0", prefix, jsonvalue.At(template, "metadata", "name"), server.GetName())
	})
	return id
}

// needsOf returns the IDs of the objects that a workload or a database depends on. Nothing else runs, or has any.
func (l *ledgerStory) needsOf(live *unstructured.Unstructured) (ids []string) {
	namespace := live.GetNamespace()
	secret := func(name any) string { return fmt.Sprint("Secret/", namespace, "/", name) }

	switch live.GetKind() {
	case "Database":
		ids = []string{
			"PersistentVolumeClaim/" + namespace + "/" + live.GetName(), secret(jsonvalue.At(live.Object, "spec", "login")),
			l.operatorKey(), l.crdKey(),
		}
	case "Deployment", "StatefulSet":
		ids = []string{claimOfServer(live)}
		jsonvalue.EachMap(jsonvalue.At(live.Object, "spec", "template", "spec", "containers"), func(container map[string]any) {
			jsonvalue.EachMap(container["envFrom"], func(from map[string]any) {
				ids = append(ids, secret(jsonvalue.At(from, "secretRef", "name")))
			})
		})
	default:
		return nil
	}

	// The chart's own pods get what its manifests say. The tenant has no say in these.
	if live.GetName() == tenantName {
		ids = append(ids, "NetworkPolicy.networking.k8s.io/"+namespace+"/deny")
	}
	return append(ids, "Namespace/"+namespace)
}
