// Package chartutil wraps the capabilities of Helm 3. Templates can print its name, so it has that of Helm's package.
package chartutil

import (
	helm "helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib/probe"
)

// Capabilities tell a probe how templates use the API versions.
//
// Templates call its methods by name, and typeOf prints the name of the type. So rename neither.
type Capabilities struct {
	helm.Capabilities
	probe.Probe
}

// APIVersions hides Helm's field.
func (c *Capabilities) APIVersions() helm.VersionSet {
	probe.NoteAll(c.Probe)
	return c.Capabilities.APIVersions
}

// APIVersionsHave is what templates call after [probe.Rewrite].
func (c *Capabilities) APIVersionsHave(api string) bool {
	probe.NoteName(c.Probe, api)
	return c.Capabilities.APIVersions.Has(api)
}

// Copy hides Helm's method, whose result has no probe.
func (c *Capabilities) Copy() *Capabilities { return &Capabilities{*c.Capabilities.Copy(), c.Probe} }
