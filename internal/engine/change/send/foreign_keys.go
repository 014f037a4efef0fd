package send

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// ForeignKeys names the keys that others have added to the list items which an update changes, and says which
// of them it keeps. An example is a weight that a controller has added to a route. Kept keys that are in
// ignore_fields are not named.
func ForeignKeys(s *session.Access, change *decide.Change) (kept, removed []string) {
	adoptsContent := change.Action() == decide.Adopt && !change.KeepsContent()
	// Only an update can keep or remove such keys. An adoption is an update if it writes the content.
	isUpdate := change.Action() == decide.Update || adoptsContent
	if !isUpdate || change.Live == nil {
		return nil, nil
	}
	// A patch changes only its own fields, and keys of others are only kept in custom resources.
	if change.IsPatch() || object.IsBuiltin(change.ID.Group) {
		return nil, nil
	}

	// ForeignKeysOf needs the manifest without the additions, which WithoutIgnored would put in.
	withoutAdditions := *change
	withoutAdditions.Preserved.Additions = nil
	// An adoption, as in the takeover of a Helm release, names only the keys in contested lists. In those, others have
	// also changed what was applied, so the write resets them.
	additions := slices.DeleteFunc(slices.Clone(change.Preserved.Additions), func(a fields.Addition) bool {
		return adoptsContent && !a.Contested
	})
	keys := fields.ForeignKeysOf(withoutAdditions.WithoutIgnored(change.Object.Object), additions)

	// If the field managers cannot be read, the keys that a null removes are not named.
	if managed, err := fieldmanager.Read(change.Live).Fields(); err == nil {
		keys.Removed = keys.Removed.Union(nulledKeys(change, managed).Leaves())
	}
	if keys.Kept.Empty() && keys.Removed.Empty() {
		return nil, nil
	}

	// Do not name a kept key that ignore_fields covers. The live object has such a key, but loses it together with
	// the ignored fields.
	withoutIgnored := jsonvalue.Without(change.Live.Object, change.Ignored)
	keys.Kept = fields.Filter(keys.Kept, func(path fieldpath.Path) bool {
		_, isInLive := fields.At(change.Live.Object, path)
		_, isNotIgnored := fields.At(withoutIgnored, path)
		return isNotIgnored || !isInLive // The live item can have another index, if others have moved it.
	})

	view := display.ViewOf(s.OwnerLabels(), change)
	return view.Names(keys.Kept, change.Live), view.Names(keys.Removed, change.Live)
}

// nulledKeys returns those fields of a custom resource that a new null removes from the item of a list with keys.
// A server-side apply would leave them to their managers. For other lists, see [fields.AddedKeys.AddTo].
func nulledKeys(change *decide.Change, managed *fieldpath.Set) *fieldpath.Set {
	if change.Recorded == nil || object.IsBuiltin(change.ID.Group) {
		return fieldpath.NewSet()
	}

	applied, _ := change.Recorded.Sent() // An object that was never applied has no text, and so no items.
	return fields.Filter(managed, func(path fieldpath.Path) bool {
		// item is the position of the outermost list item with a key in the path.
		item := slices.IndexFunc(path, func(e fieldpath.PathElement) bool { return e.Key != nil })
		ignored := change.Preserved.Fields != nil && fields.Overlaps(change.Preserved.Fields, path)
		if item < 0 || ignored || cluster.IsMetadataOrStatus(path) {
			return false // The field is in no such item, is left to others, or belongs to the metadata or the status.
		}

		// The item must have been applied before. Then look for a null between the item and the field.
		// Templates also write null by accident, so it counts only if the last applied manifest had nothing there.
		_, itemWasApplied := fields.At(applied, path[:item+1])
		for end := item + 2; itemWasApplied && end <= len(path); end++ {
			if value, has := fields.At(change.Object.Object, path[:end]); has && value == nil {
				_, had := fields.At(applied, path[:end])
				return !had
			}
		}
		return false
	})
}

// foreignKeyAdvice names the keys of others that may have caused the refusal of an update; empty if there are none.
func foreignKeyAdvice(s *session.Access, change *decide.Change) (advice string) {
	kept, removed := ForeignKeys(s, change)
	if len(kept) > 0 {
		advice = " The update keeps keys that others have added to list items: " + phrase.Listed(kept) +
			". To remove a key, add it to the manifest with the value null. A null that was applied before removes nothing."
	}
	if len(removed) > 0 {
		advice += " The update removes keys that others have added to list items: " + phrase.Listed(removed) +
			". To keep a key, add it to the manifest with its value."
	}
	return advice
}
