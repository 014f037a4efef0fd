package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatATakeoverMustBeAllowedToDelete(t *testing.T) {
	leaving := func(traits record.Traits) decide.ChangeSet {
		return decide.ChangeSet{Removals: leave.Fates{leave.InPrune(record.Item{Traits: traits})}}
	}
	for name, c := range map[string]struct {
		set  decide.ChangeSet
		want bool
	}{
		"an object that leaves the chart": {leaving(record.Traits{}), true},
		"none with the policy keep":       {leaving(record.Traits{DeletePolicy: component.DeleteOrphan}), false},
		"none that only loses a patch":    {leaving(record.Traits{IsPatch: true}), false},
		"a recreated one":                 {decide.ChangeSet{Changes: []*decide.Change{testchange.Of(decide.Recreate, migration)}}, true},
		"no adopted one":                  {decide.ChangeSet{Changes: []*decide.Change{testchange.Of(decide.Adopt, web)}}, false},
	} {
		if got := itemsToDelete(c.set); (len(got) > 0) != c.want {
			t.Errorf("%s: got %d objects", name, len(got))
		}
	}
}

func TestWhichWritesOfATakeoverThePlanHasTried(t *testing.T) {
	for name, c := range map[string]struct {
		action            decide.Action
		usesUnknown, want bool
	}{
		"an adoption":                 {action: decide.Adopt, want: true},
		"none that awaits an export":  {action: decide.Adopt, usesUnknown: true},
		"none of an unchanged object": {action: decide.Keep},
	} {
		r := offlineRunner(updateOf())
		r.plan.Preview.Desired.UsesUnknown = map[string]bool{web: c.usesUnknown}
		if got := r.hasTriedAdoption(testchange.Of(c.action, web)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhatTheDestroyOfAnImportedReleaseTriesAndForgets(t *testing.T) {
	for name, c := range map[string]struct {
		id               string
		answer           error
		uninstalled      bool
		tried, forgotten bool
	}{
		"a forbidden Deployment stops it":     {id: web, answer: testinput.ErrForbidden, tried: true},
		"a forbidden CRD from crds/ does not": {id: databaseCRD, answer: testinput.ErrForbidden, tried: true, forgotten: true},
		"a denied one does":                   {id: databaseCRD, answer: testinput.ErrDenied, tried: true},
		"a repeated destroy cannot refuse":    {id: web, uninstalled: true},
		"it still tries the CRDs":             {id: databaseCRD, uninstalled: true, tried: true},
	} {
		item := record.Item{Key: c.id, Traits: record.Traits{DeletePolicy: component.DeleteOrphan}}
		rec := &record.Record{
			Inventory:        []record.Item{item},
			Release:          &record.Release{},
			ReleaseInstalled: !c.uninstalled,
			ReleaseCRDs:      map[string]bool{databaseCRD: true},
		}
		if tried, forgotten := len(itemsToTry(rec)) > 0, mayForget(rec, item, c.answer); tried != c.tried || forgotten != c.forgotten {
			t.Errorf("%s: tried is %t, and forgotten is %t", name, tried, forgotten)
		}
	}
}
