package record

import "cmp"

// RenderedKubeVersion returns the version of Kubernetes for which the recorded revision of a chart was rendered. It
// is empty if that is not known, as at an import.
func (p Private) RenderedKubeVersion() string {
	return cmp.Or(p.FormerKubeVersion, p.Capabilities.KubeVersion)
}

// KeepKubeVersion remembers the version for which the recorded revision was rendered, unless the cluster has it.
func (p *Private) KeepKubeVersion(rendered string) {
	p.FormerKubeVersion = ""
	if p.Capabilities.Known() && rendered != p.Capabilities.KubeVersion {
		p.FormerKubeVersion = rendered
	}
}
