package release

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Flux adds these labels to the objects of a release, and records them with its manifests. They name the HelmRelease.
const (
	FluxNameLabel      = "helm.toolkit.fluxcd.io/name"
	FluxNamespaceLabel = "helm.toolkit.fluxcd.io/namespace"
)

// fluxManager is the field manager of the release Secrets that Flux writes.
const fluxManager = "helm-controller"

// DropFluxLabels removes the labels that Flux has added to a manifest of a release, so that it is as its chart has
// rendered it.
func DropFluxLabels(manifest *unstructured.Unstructured) {
	value, _, _ := unstructured.NestedFieldNoCopy(manifest.Object, "metadata", "labels")
	labels, _ := value.(map[string]any)
	if labels[FluxNameLabel] == nil || labels[FluxNamespaceLabel] == nil {
		// Flux always adds both.
		return
	}

	delete(labels, FluxNameLabel)
	delete(labels, FluxNamespaceLabel)
	if len(labels) == 0 {
		// The chart has rendered no labels of its own.
		unstructured.RemoveNestedField(manifest.Object, "metadata", "labels")
	}
}

// FindOwner returns the installed release that the annotations of a live object name; nil if there is none.
func FindOwner(ctx context.Context, c *cluster.Cluster, live *unstructured.Unstructured) (*History, error) {
	namespace := live.GetAnnotations()[object.ReleaseNamespaceAnnotation]
	name := live.GetAnnotations()[object.ReleaseNameAnnotation]

	// Helm stores a release in its own namespace. Only Flux stores it elsewhere, and it labels its objects.
	found, err := findInstalled(ctx, c, namespace, namespace, name)
	fluxNamespace := live.GetLabels()[FluxNamespaceLabel]
	if found != nil || err != nil || fluxNamespace == "" {
		return found, err
	}

	// With targetNamespace, Flux stores the release beside the HelmRelease.
	if found, err := findInstalled(ctx, c, fluxNamespace, namespace, name); found != nil || err != nil {
		return found, err
	}

	// With storageNamespace, it can be in any namespace.
	elsewhere, err := FindElsewhere(ctx, c, namespace, name)
	if len(elsewhere) == 0 {
		return nil, err
	}
	return elsewhere[0], nil
}

// FindElsewhere returns the installed releases of a namespace that Flux stores in other namespaces.
func FindElsewhere(ctx context.Context, c *cluster.Cluster, namespace, name string) ([]*History, error) {
	list, err := c.ListMetadata(ctx, secretType, "", revisionSelector(name))
	if err != nil {
		return nil, fmt.Errorf("searching all namespaces for the Helm release %s/%s: %w", namespace, name, err)
	}

	var storages []string
	for _, revision := range list {
		byFlux := slices.ContainsFunc(revision.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
			return entry.Manager == fluxManager
		})
		if byFlux && revision.Namespace != namespace {
			storages = append(storages, revision.Namespace)
		}
	}
	slices.Sort(storages)

	// Only the content of these Secrets says which namespace their release has.
	var all []*History
	for _, storage := range slices.Compact(storages) {
		found, err := findInstalled(ctx, c, storage, namespace, name)
		if err != nil {
			return nil, err
		}
		if found != nil {
			all = append(all, found)
		}
	}
	return all, nil
}

// findInstalled returns the release whose Secrets are in the namespace storage. It returns nil if there is none, if
// it is uninstalled, or if it is a release of another namespace. An empty namespace matches any.
func findInstalled(ctx context.Context, c *cluster.Cluster, storage, namespace, name string) (*History, error) {
	found, err := Find(ctx, c, storage, name)
	if found == nil {
		return nil, err
	}

	ofOtherNamespace := namespace != "" && found.Namespace != namespace
	if found.Uninstalled() || ofOtherNamespace {
		return nil, err
	}
	return found, nil
}
