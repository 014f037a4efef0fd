package record

import "cmp"

// RenderedKubeVersion returns the version of Kubernetes for which the recorded revision of a chart was rendered. It
// is empty if that is not known, as at an import.
func (p Private) RenderedKubeVersion() string {
	return cmp.Or(p.FormerKubeVersion, p.Capabilities.KubeVersion)
}

// KeepKubeVersion remembers the version of Kubernetes for which the recorded revision was rendered. After an upgrade
// of the cluster, plans need it, so that hooks which print the version do not begin a revision.
func (p *Private) KeepKubeVersion(rendered string) {
	p.FormerKubeVersion = ""
	// Only a chart has Capabilities. While the cluster still has that version, they are enough.
	if p.Capabilities.Known() && rendered != p.Capabilities.KubeVersion {
		p.FormerKubeVersion = rendered
	}
}
