package component

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// ChartInfo is what a Helm chart tells its users. It is empty for other sources.
type ChartInfo struct {
	AppVersion string `json:"appVersion,omitempty"`
	// HasNotes means that the chart has a NOTES.txt. Notes is its rendered text, which can be empty.
	HasNotes bool   `json:"hasNotes,omitempty"`
	Notes    string `json:"notes,omitempty"`
}

// Masked masks the lines of the notes that depend on a secret. other is from a rendering with other secret values, so
// a line that both have is public. Terraform keeps the notes in its state, where write-only and generated values must
// not be.
func (c ChartInfo) Masked(other ChartInfo) ChartInfo {
	public := map[string]bool{"": true}
	for line := range strings.SplitSeq(other.Notes, "\n") {
		public[line] = true
	}

	lines := strings.Split(c.Notes, "\n")
	for i, line := range lines {
		if !public[line] {
			lines[i] = redact.Redacted
		}
	}
	c.Notes = strings.Join(lines, "\n")
	return c
}
