package diff

import (
	"maps"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// InheritableFields point to the immutable fields of a StatefulSet that can change while its [PodIdentity] stays.
var InheritableFields = []string{"/spec/volumeClaimTemplates", "/spec/podManagementPolicy", "/spec/revisionHistoryLimit"}

// PodIdentity has the immutable values that tie pods to their workload: its selector, and the names of a
// StatefulSet's Service and PVC templates. A workload with another identity cannot adopt these pods.
type PodIdentity map[string]string

// PodIdentityOf returns the identity of a workload. Empty lists and maps do not count, because the API
// server drops them.
func PodIdentityOf(workload any) PodIdentity {
	spec := jsonvalue.At(workload, "spec")
	identity := PodIdentity{}
	for at, text := range jsonvalue.Texts(jsonvalue.At(spec, "selector")) {
		identity["selector"+at.Pointer()] = text
	}
	identity["service"], _ = jsonvalue.At(spec, "serviceName").(string)

	templates := jsonvalue.At(spec, "volumeClaimTemplates")
	// A plan can have a mask, which is a text, in the place of the whole list or of one template.
	if mask, isMask := templates.(string); isMask {
		identity["claims"] = mask
	}
	for _, template := range jsonvalue.Items(templates) {
		name, isMask := template.(string)
		if !isMask {
			name, _ = jsonvalue.At(template, "metadata", "name").(string)
		}
		identity["claims/"+name] = name
	}
	return identity
}

// Equal reports whether two workloads can have the same pods.
func (p PodIdentity) Equal(other PodIdentity) bool { return maps.Equal(p, other) }

// HasMask reports whether a plan hides a part of the identity. Unlike a mask, no label or name begins
// with a parenthesis.
func (p PodIdentity) HasMask() bool {
	for _, text := range p {
		if strings.HasPrefix(text, "(") {
			return true
		}
	}
	return false
}
