package template

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names that templates see in the result of the function component.
func TestStoredNames(t *testing.T) {
	storednames.CheckWithGoNames(t, storednames.Roots{
		"component": componentView{},
	})
}
