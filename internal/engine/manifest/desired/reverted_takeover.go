package desired

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// isOnlyLabelled reports whether a takeover has put the ownership labels on an object without writing its content.
// If the user then goes back to the release's values, only the live Secret has the password.
func isOnlyLabelled(rec *record.Record, want *component.Want) bool {
	item := rec.Keys()[want.Key]
	return item != nil && item.IsUnwritten()
}

// generatedByFailedTakeover returns the identities of stored values that would overwrite those of a Helm release.
// Suppose that a takeover has renamed a Secret, generated a password for it, and failed. Now the user goes back to the
// former name. That Secret still exists, and has the password that the database knows.
func (req Request) generatedByFailedTakeover(rendered *Rendered, stored component.Generated) (ids []string) {
	if !req.HasOwnRecord() || req.Continued || len(stored) == 0 {
		// No earlier apply has stored values, or the running apply has sorted them out already.
		return nil
	}

	items := req.Record.Keys()
	var applied []*component.Want
	for _, want := range rendered.Wants {
		switch item := items[want.Key]; {
		case item == nil, item.Hook:
			// The object is new, or is a hook. Neither says which values are in use.
		case !item.LastApplied.IsZero():
			// The component has written this object, so its values are in use.
			applied = append(applied, want)
		case item.IsUnwritten() && (item.Phase == record.DeletionScheduled || item.Postponed):
			// The object still has Helm's content, and was going to be pruned. Now the manifests have it again.
			ids = append(ids, generated.ContainedIn(stored, want.Object)...)
		}
	}

	// A value stays if an object that the component has written contains it, too.
	return slices.DeleteFunc(ids, func(id string) bool {
		return slices.ContainsFunc(applied, func(want *component.Want) bool {
			return slices.Contains(generated.ContainedIn(stored, want.Object), id)
		})
	})
}
