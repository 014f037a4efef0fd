package release

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

var helmReleaseKind = schema.GroupVersionKind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Kind: "HelmRelease"}

// ActiveHelmRelease returns the HelmRelease that the labels of an object name, as "namespace/name". The result is
// empty if that is suspended or gone. So it is after a failed read, because tenants often may not read Flux's objects.
func ActiveHelmRelease(ctx context.Context, c *cluster.Cluster, labels map[string]string) string {
	namespace, name := labels[FluxNamespaceLabel], labels[FluxNameLabel]
	if namespace == "" || name == "" {
		return ""
	}
	served, err := c.Catalog.AnyTypeFor(ctx, helmReleaseKind)
	if err != nil {
		return ""
	}
	found, err := c.Get(ctx, served, namespace, name)
	if err != nil || found == nil {
		return ""
	}
	if suspended, _, _ := unstructured.NestedBool(found.Object, "spec", "suspend"); suspended {
		return ""
	}
	return namespace + "/" + name
}

// FluxLabels returns the labels of the first recorded object that Flux has labelled; nil if there is none. The live
// objects lose them in a takeover, even if that fails.
func (r *Release) FluxLabels() map[string]string {
	for document := range strings.SplitSeq(r.Manifest, "\n---") {
		var recorded metav1.PartialObjectMetadata
		if strings.Contains(document, FluxNameLabel) && yaml.Unmarshal([]byte(document), &recorded) == nil && recorded.Labels[FluxNameLabel] != "" {
			return recorded.Labels
		}
	}
	return nil
}
