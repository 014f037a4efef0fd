package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhoseKindsDiscoveryHasToList(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"those of a written CRD":            {testchange.Of(decide.Update, databaseCRD), true},
		"not of an unchanged one":           {testchange.Of(decide.Keep, databaseCRD), false},
		"nor of one that keeps its content": {testchange.Of(decide.Adopt, databaseCRD, testchange.Once), false},
		"nor of a patched one":              {testchange.Of(decide.Patch, databaseCRD, testchange.Patched), false},
		"nor of a purged one":               {testchange.Of(decide.Create, databaseCRD, testchange.Purged), false},
	} {
		if got := installsManifest(c.change); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenTheWaitForDiscoveryEnds(t *testing.T) {
	for name, c := range map[string]struct {
		err           error
		removed, want bool
	}{
		"it lists the new kind":            {want: true},
		"it does not yet":                  {err: testinput.ErrGone},
		"it still lists a removed version": {removed: true},
		"it has dropped that version":      {err: testinput.ErrGone, removed: true, want: true},
		"the login has expired":            {err: testinput.ErrLoggedOut, want: true},
	} {
		if got := endsWaitForKind(!c.removed, c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
