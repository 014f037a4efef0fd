package record

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/storednames"
)

// TestStoredNames pins the names in the documents that the cluster and private state keep.
func TestStoredNames(t *testing.T) {
	storednames.Check(t, storednames.Roots{
		"record":            Record{},
		"backup":            Backup{},
		"blueprint":         Blueprint{},
		"blueprint-version": versionContent{},
		"header":            NewerError{},
		"private":           storedPrivate{},
	})
}
