package forecast

import (
	"path"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// APIs returns the API versions that the components install, each with its component. They are written as charts ask
// for them: "cert-manager.io/v1" and "cert-manager.io/v1/Certificate". The APIService of metrics-server names no
// kinds, so it counts for every kind of its group in asked.
func (e Effects) APIs(asked []string) map[string]string {
	apis := map[string]string{}
	for _, effect := range e {
		for id, manifest := range effect.Objects {
			if manifest == nil {
				// The component deletes this object.
				continue
			}

			// A CRD lists its versions and its kind. Other objects give nothing here.
			for _, api := range crd.APIVersions(object.Manifest{Object: manifest}) {
				apis[api] = effect.Component
			}

			if id.GroupKind() != object.APIServiceKind {
				continue
			}
			// The name of an APIService is like "v1beta1.metrics.k8s.io".
			version, group, _ := strings.Cut(id.Name, ".")
			apis[group+"/"+version] = effect.Component
			for _, api := range asked {
				if strings.HasPrefix(api, group+"/"+version+"/") {
					apis[api] = effect.Component
				}
			}
		}
	}
	return apis
}

// LostAPIs returns the API versions that the components remove, each with its component. For example, an operator's
// upgrade stops serving v1beta1. "example.com/v1beta1" itself stays as long as the cluster serves any other kind in
// it.
func (e Effects) LostAPIs(served []string) map[string]string {
	lost := map[string]string{}
	for _, effect := range e {
		for _, api := range crd.APIVersions(effect.FormerCRDs...) {
			lost[api] = effect.Component
		}
	}

	// What the new CRDs still serve is not lost.
	for api := range e.APIs(nil) {
		delete(lost, api)
	}

	// If a kind such as "example.com/v1beta1/Widget" stays, so does "example.com/v1beta1".
	for _, api := range served {
		if lost[api] == "" {
			delete(lost, path.Dir(api))
		}
	}
	return lost
}
