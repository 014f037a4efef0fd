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

// drawnForAnotherName returns the stored values that would overwrite those of a Helm release. A takeover has renamed
// a Secret, drawn a password for it, and failed. Now the Secret returns under its former name, and still has the
// password of the database. A value stays if the manifests still have an object that was applied with it.
func (req Request) drawnForAnotherName(rendered *Rendered, stored component.Generated) (ids []string) {
	if !req.HasOwnRecord() || req.Continued || len(stored) == 0 {
		return nil
	}
	items := req.Record.Keys()
	var applied []*component.Want
	for _, want := range rendered.Wants {
		switch item := items[want.Key]; {
		case item == nil, item.Hook:
		case !item.LastApplied.IsZero():
			applied = append(applied, want)
		case item.IsUnwritten() && (item.Phase == record.DeletionScheduled || item.Postponed):
			ids = append(ids, generated.ContainedIn(stored, want.Object)...)
		}
	}
	return slices.DeleteFunc(ids, func(id string) bool {
		return slices.ContainsFunc(applied, func(want *component.Want) bool {
			return slices.Contains(generated.ContainedIn(stored, want.Object), id)
		})
	})
}
