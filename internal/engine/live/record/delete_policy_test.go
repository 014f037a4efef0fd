package record

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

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
