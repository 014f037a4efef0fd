package source

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names in the cache of downloads, which all builds on a machine share.
func TestStoredNames(t *testing.T) {
	storednames.Check(t, storednames.Roots{
		"signature": claim{},
		"index":     index{},
	})
}
