package generate

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names in a generated certificate, which records store.
func TestStoredNames(t *testing.T) {
	storednames.Check(t, storednames.Roots{
		"certificate": certificate{},
	})
}
