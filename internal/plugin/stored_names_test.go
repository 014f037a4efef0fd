package plugin

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names in the JSON output, which users' scripts read.
func TestStoredNames(t *testing.T) {
	storednames.Check(t, storednames.Roots{
		"history": revision{},
		"list":    summary{},
		"status":  status{},
	})
}
