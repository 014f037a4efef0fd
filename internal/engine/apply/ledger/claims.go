package ledger

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Approved enters the claims that a plan has named together with their Namespaces.
func (l *Ledger) Approved(named loss.Named) {
	for _, claim := range named {
		namespace := l.item(object.ID{Kind: object.NamespaceKind.Kind, Name: claim.ID.Namespace})
		if claim.ID.GroupKind() == object.ClaimKind && namespace != nil && named.Has(loss.Data{ID: namespace.ID}) && !namespace.Claims.Has(claim) {
			namespace.Claims = append(slices.Clip(namespace.Claims), claim)
		}
	}
}
