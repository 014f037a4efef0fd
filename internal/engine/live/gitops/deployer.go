package gitops

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

const (
	flux   = "Flux"
	argoCD = "Argo CD"

	trackingAnnotation = "argocd.argoproj.io/tracking-id"
)

var (
	helmReleaseKind   = schema.GroupVersionKind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Kind: "HelmRelease"}
	kustomizationKind = schema.GroupVersionKind{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Kind: "Kustomization"}
	applicationKind   = schema.GroupVersionKind{Group: "argoproj.io", Version: "v1alpha1", Kind: "Application"}
)

// Deployer is a HelmRelease or Kustomization of Flux, or an Application of Argo CD. The zero value is none.
type Deployer struct {
	kind schema.GroupVersionKind
	// namespace is empty for an Application in the namespace of Argo CD.
	namespace, name string
}

// DeployersOf returns the deployers that the labels and annotations of a live object name. They need not exist any
// more.
func DeployersOf(live *unstructured.Unstructured) []Deployer {
	namespace, name := path.Split(trackingApplication(live))
	labels := live.GetLabels()
	deployers := []Deployer{
		HelmReleaseIn(labels),
		ofFlux(kustomizationKind, labels),
		{applicationKind, strings.TrimSuffix(namespace, "/"), name},
	}
	return slices.DeleteFunc(deployers, func(d Deployer) bool { return d.name == "" })
}

// HelmReleaseIn returns the HelmRelease that the labels of an object name.
func HelmReleaseIn(labels map[string]string) Deployer { return ofFlux(helmReleaseKind, labels) }

// ofFlux returns the deployer in the two labels that Flux puts on its objects, such as kustomize.toolkit.fluxcd.io/name
// and kustomize.toolkit.fluxcd.io/namespace. It returns none unless both are set.
func ofFlux(kind schema.GroupVersionKind, labels map[string]string) Deployer {
	d := Deployer{kind, labels[kind.Group+"/namespace"], labels[kind.Group+"/name"]}
	if d.namespace == "" || d.name == "" {
		return Deployer{}
	}
	return d
}

// NamesDeployer reports whether a field, such as ".metadata.labels.app", is one that [DeployersOf] reads.
func NamesDeployer(field string) bool {
	prefix, name, _ := strings.Cut(strings.TrimPrefix(field, ".metadata.labels."), "/")
	isOfFlux := prefix == helmReleaseKind.Group || prefix == kustomizationKind.Group
	isFluxLabel := isOfFlux && (name == "name" || name == "namespace")
	return isFluxLabel || field == ".metadata.annotations."+trackingAnnotation
}

// IsApplication reports whether the deployer is one of Argo CD.
func (d Deployer) IsApplication() bool { return d.kind == applicationKind }

// Tool returns "Flux" or "Argo CD".
func (d Deployer) Tool() string {
	if d.IsApplication() {
		return argoCD
	}
	return flux
}

func (d Deployer) String() string { return d.kind.Kind + " " + path.Join(d.namespace, d.name) }

// Exists reports whether the cluster has the deployer. A suspended one counts, because its parent can resume it.
// A failed read counts as absence, because tenants often may not read these kinds.
func (d Deployer) Exists(ctx context.Context, c *cluster.Cluster) bool {
	if d.name == "" {
		return false
	}
	served, err := c.Catalog.AnyTypeFor(ctx, d.kind)
	if err != nil {
		return false
	}

	found, err := c.Get(ctx, served, cmp.Or(d.namespace, "argocd"), d.name)
	exists := err == nil && found != nil
	if exists || d.namespace != "" {
		return exists
	}

	// An Application without a namespace is in that of Argo CD, which need not be "argocd".
	all, _ := c.ListMetadata(ctx, served, "", "")
	return slices.ContainsFunc(all, func(application metav1.PartialObjectMetadata) bool {
		return application.Name == d.name
	})
}
