package record

import (
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// HelmVersionInput is the input with the major version of Helm that has rendered the component. Unlike the other
// inputs, it is also there if the configuration does not set it.
const HelmVersionInput = "helm_version"

// HelmVersion returns the [HelmVersionInput]. It is 0 for a release of Helm 3, and for a component from the time when
// Helm 3 was the default. Both render with Helm 3.
func (i Inputs) HelmVersion() int {
	version, _ := strconv.Atoi(object.LeafText(i[HelmVersionInput]))
	return version
}
