package decide

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestThePolicyOfAnObjectThatLeaves(t *testing.T) {
	const deleted, orphaned = component.DeleteDelete, component.DeleteOrphan
	for name, c := range map[string]struct {
		lastApply, now, want component.DeletePolicy
		annotated            bool
	}{
		"Orphan takes effect in the apply that sets it": {lastApply: deleted, now: orphaned, want: orphaned},
		"Delete does not":              {lastApply: orphaned, now: deleted, want: orphaned},
		"the object's annotation wins": {lastApply: deleted, annotated: true, now: orphaned, want: deleted},
	} {
		item := record.Item{Traits: record.Traits{DeletePolicy: c.lastApply, DeleteExplicit: c.annotated}}
		if got := UnderPolicy(item, c.now).DeletePolicy; got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
