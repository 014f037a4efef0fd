package safeguard

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestUnapproved(t *testing.T) {
	namespace, secret := object.ID{Kind: "Namespace", Name: "shop"}, object.ID{Kind: "Secret", Namespace: "shop", Name: "tls"}
	for name, c := range map[string]struct{ approved, restored, spared, prune, stays, unnamedRoot, blocks bool }{
		"an object that the plan has not named blocks": {blocks: true},
		"the plan has named the object":                {approved: true},
		"a controller has restored a deleted object":   {restored: true},
		"another component has just left a password":   {spared: true},
		"a prune gets no names from Terraform":         {prune: true},
		"the Namespace stays":                          {stays: true},
		"the plan has not named the Namespace":         {unnamedRoot: true},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, g := t.Context(), Safeguard{wholeComponent: !c.prune}
			if !c.unnamedRoot {
				ctx = cluster.Approve(ctx, loss.NamedLosses{{ID: namespace}})
			}
			if c.restored {
				g.deleted = map[object.ID]*record.Item{secret: {}}
			}
			found := g.unapproved(ctx, scanResult{cascadeRoot: cascadeRoot{id: namespace, stays: c.stays}, byOutcome: map[outcome][]*occupant{
				namedLoss: {{id: secret, approved: c.approved, sparedForOthers: c.spared}},
				derived:   {{id: object.ID{Kind: "Pod", Namespace: "shop", Name: "web"}}},
			}})
			if blocks := len(found) > 0; blocks != c.blocks {
				t.Errorf("blocks is %v, want %v", blocks, c.blocks)
			}
		})
	}
}
