package forecast

import (
	"path"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// APIs returns the API versions that the components install, in Helm's notation, each with its component. An
// APIService does not tell its kinds, so it counts for all of its kinds in asked.
func (e Effects) APIs(asked []string) map[string]string {
	apis := map[string]string{}
	for _, effect := range e {
		for id, manifest := range effect.Objects {
			if manifest == nil {
				continue
			}
			for _, api := range crd.APIVersions(object.Manifest{Object: manifest}) {
				apis[api] = effect.Component
			}
			if id.GroupKind() != object.APIServiceKind {
				continue
			}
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

// LostAPIs returns the API versions that the components remove, each with its component. The version of a group
// stays as long as one of its served kinds does.
func (e Effects) LostAPIs(served []string) map[string]string {
	lost := map[string]string{}
	for _, effect := range e {
		for _, api := range crd.APIVersions(effect.FormerCRDs...) {
			lost[api] = effect.Component
		}
	}
	for api := range e.APIs(nil) {
		delete(lost, api)
	}
	for _, api := range served {
		if lost[api] == "" {
			delete(lost, path.Dir(api))
		}
	}
	return lost
}
