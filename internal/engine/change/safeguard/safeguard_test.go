package safeguard

import (
	"testing"
)

func TestWhenTheWaitForInstancesTurnsIntoARefusal(t *testing.T) {
	definition := rootOf(databaseCRD)
	blocked := scanOf(definition, blocks, database)
	for name, c := range map[string]struct {
		results []scanResult
		want    bool
	}{
		"a finalizer has orphaned an instance": {[]scanResult{blocked}, true},
		"another finalizer may yet delete it":  {[]scanResult{blocked, scanOf(definition, awaited, database+"-2")}, false},
		"its type stays":                       {[]scanResult{scanOf(managedDatabases, blocks, database)}, false},
		"the component deletes it":             {[]scanResult{scanOf(definition, derived, database)}, false},
	} {
		if _, got := awaitedIn(c.results); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
