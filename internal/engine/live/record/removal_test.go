package record

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatStaysWhenAnObjectLeaves(t *testing.T) {
	const pvc, secret = "PersistentVolumeClaim/shop/data", "Secret/shop/login"
	for name, c := range map[string]struct {
		id     string
		traits Traits
		// want is what a prune and a destroy do.
		want string
	}{
		"an ordinary object":      {secret, Traits{}, "deleted deleted"},
		"orphan":                  {secret, Traits{DeletePolicy: component.DeleteOrphan}, "stays stays"},
		"orphan-on-apply":         {secret, Traits{DeletePolicy: component.DeleteOrphanOnApply}, "stays deleted"},
		"orphan-on-delete":        {secret, Traits{DeletePolicy: component.DeleteOrphanOnDelete}, "deleted stays"},
		"an object of others":     {secret, Traits{OwnedByOthers: true}, "stays stays"},
		"a patch":                 {secret, Traits{IsPatch: true}, "restored restored"},
		"an orphaned patch":       {secret, Traits{IsPatch: true, DeletePolicy: component.DeleteOrphanOnApply}, "stays restored"},
		"a created PVC":           {pvc, Traits{}, "deleted deleted"},
		"an adopted PVC":          {pvc, Traits{Adopted: true}, "stays stays"},
		"one annotated to delete": {pvc, Traits{Adopted: true, DeleteExplicit: true}, "deleted deleted"},
		"an adopted Secret":       {secret, Traits{Adopted: true}, "deleted deleted"},
		"one with a controller":   {secret, Traits{Adopted: true, Controlled: true}, "stays stays"},
	} {
		var fates []string
		for _, destroy := range []bool{false, true} {
			switch removal := RemovalOf(Item{ID: testinput.ID(c.id), Traits: c.traits}, destroy); {
			case !removal.Orphan:
				fates = append(fates, "deleted")
			case removal.Restores:
				fates = append(fates, "restored")
			default:
				fates = append(fates, "stays")
			}
		}
		if got := strings.Join(fates, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAnAnnotationOnALivePVCOnlyAddsProtection(t *testing.T) {
	const onApply, onDelete = component.DeleteOrphanOnApply, component.DeleteOrphanOnDelete
	for name, c := range map[string]struct {
		traits     Traits
		live, want component.DeletePolicy
	}{
		"a prune keeps it from now on":     {Traits{}, onApply, onApply},
		"a destroy keeps it from now on":   {Traits{}, onDelete, onDelete},
		"its manifest covers the other":    {Traits{DeletePolicy: onDelete}, onApply, component.DeleteOrphan},
		"an adopted one stays in any case": {Traits{Adopted: true}, onApply, component.DeleteOrphan},
	} {
		item := Item{ID: testinput.ID("PersistentVolumeClaim/shop/data"), Traits: c.traits}
		if got := StrictestDeletePolicy(item, c.live); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestThePolicyThatADestroyTakesFromTheState(t *testing.T) {
	const deleted, orphaned = component.DeleteDelete, component.DeleteOrphan
	for name, c := range map[string]struct {
		traits        Traits
		inState, want component.DeletePolicy
	}{
		"Orphan is newer than the record": {Traits{DeletePolicy: deleted}, orphaned, orphaned},
		"so is a policy that keeps in a destroy": {
			Traits{DeletePolicy: deleted}, component.DeleteOrphanOnDelete, component.DeleteOrphanOnDelete,
		},
		"Delete does not override the last apply": {Traits{DeletePolicy: orphaned}, deleted, orphaned},
		"the object's annotation wins":            {Traits{DeletePolicy: deleted, DeleteExplicit: true}, orphaned, deleted},
	} {
		items := []Item{{Traits: c.traits}}
		InheritOrphanPolicy(items, c.inState)
		if got := items[0].DeletePolicy; got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestWhyAnOrphanStays(t *testing.T) {
	for want, traits := range map[string]Traits{
		"its delete policy is Orphan":                                      {DeletePolicy: component.DeleteOrphan},
		"it keeps the patched values, because its delete policy is Orphan": {DeletePolicy: component.DeleteOrphan, IsPatch: true},
	} {
		if got := RemovalOnPrune(Item{Traits: traits}).Why; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
