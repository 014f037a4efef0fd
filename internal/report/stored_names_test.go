package report

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names of the fields and methods that report.html reads.
func TestStoredNames(t *testing.T) {
	storednames.CheckTemplate(t, source, &Report{})
}
