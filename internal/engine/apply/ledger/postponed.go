package ledger

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// Live returns the objects that the apply has written, or found as planned. Don't change them.
func (l *Ledger) Live() observe.LiveObjects { return l.live }

// Postpone leaves the deletion of an object to a later apply, because pods still need it. apply is the number of this
// one. Terraform requires the planned values in the state, so "changes" gets the entry only from the next refresh.
func (l *Ledger) Postpone(removal *leave.Fate, apply int64) {
	if item := l.item(removal.Item.ID); item != nil {
		item.Postponed = true
		item.Phase = record.ItemReady
		item.Changed = overview.Entry{Verb: overview.KeptForPods, Apply: apply}.String()
	}
}
