package record

import "cmp"

// RenderedKubeVersion returns the version of Kubernetes for which the recorded revision of a chart was rendered. It
// is empty if that is not known, as at an import.
func (m Private) RenderedKubeVersion() string {
	return cmp.Or(m.FormerKubeVersion, m.Capabilities.KubeVersion)
}

// KeepKubeVersion remembers the version for which the recorded revision was rendered, unless the cluster has it.
func (m *Private) KeepKubeVersion(rendered string) {
	m.FormerKubeVersion = ""
	if m.Capabilities.Known() && rendered != m.Capabilities.KubeVersion {
		m.FormerKubeVersion = rendered
	}
}
