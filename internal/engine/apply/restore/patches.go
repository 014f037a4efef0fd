package restore

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kjson "k8s.io/apimachinery/pkg/util/json"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// savePatch adds to a backup the patch that a change is about to replace. A patch is the set of fields that the
// component has set on an object of somebody else.
//
// The values of a patch may be secret, so the record does not have them. A backup reads them from the
// patched object.
func (b *Backup) savePatch(
	ctx context.Context, owner component.Owner, change *decide.Change, backup *record.Backup,
) error {
	if !lacksPatch(backup, change) {
		return nil
	}

	before := backup.Record.Find(change.ID)
	content, _, err := livePatch(ctx, b.access, b.budget, owner, before)
	if err != nil {
		return err
	}
	if backup.Patches == nil {
		backup.Patches = map[string]json.RawMessage{}
	}
	backup.Patches[before.Key] = content
	return nil
}

// lacksPatch reports whether a change replaces a patch that has to be added to a backup now.
func lacksPatch(backup *record.Backup, change *decide.Change) bool {
	before := backup.Record.Find(change.ID)
	// The patch of an object that cannot be read yet is saved later, by Extend.
	patchesNow := change.Action() == decide.Patch && !change.IsUnreadable()
	// Undo takes back a patch, so the record has one for each patched object.
	wasPatched := before != nil && before.Undo != nil
	// A saved patch is never replaced, because a killed run may have changed the object since.
	return patchesNow && wasPatched && backup.Patches[before.Key] == nil
}

// livePatch returns the fields that the component has patched in a live object, as JSON. That is null if there are
// none. exists says whether the object exists.
func livePatch(
	ctx context.Context, s *session.Access, budget *retry.Budget, owner component.Owner, item *record.Item,
) (_ json.RawMessage, exists bool, _ error) {
	retries := cluster.RetryPolicy{cluster.Webhook: cluster.UntilDeadline, cluster.Unreachable: s.Outage}
	live, err := budget.Repeat(ctx, retries, func() (*unstructured.Unstructured, error) {
		return observe.GetItem(ctx, s, item)
	})

	var content map[string]any
	if err == nil && live != nil {
		content, err = send.AppliedPatch(owner, live, item.Undo)
	}
	if err != nil {
		return nil, false, err
	}

	text, err := json.Marshal(content)
	return text, live != nil, err
}

// restorePatches gives each patched object the patch from before the update, or none.
func (r *Rollback) restorePatches(ctx context.Context) error {
	for _, item := range r.Ledger.Record().Inventory {
		content, differs, err := r.formerPatch(ctx, &item)
		if err != nil {
			return err
		}
		if !differs {
			continue
		}

		gvk := schema.FromAPIVersionAndKind(item.APIVersion, item.ID.Kind)
		served, err := r.Access.Cluster.Catalog.AnyTypeFor(ctx, gvk)
		if err != nil {
			return err
		}
		want := &component.Want{
			Key:      item.Key,
			ID:       item.ID,
			Type:     served,
			Policies: component.Policies{Update: component.UpdatePatch},
		}
		want.Policies.StatusHints.ReadyWhen = item.ReadyWhen
		want.Policies.StatusHints.FailedWhen = item.FailedWhen

		o := &formerObject{change: &decide.Change{Want: want}}
		o.change.PatchUnseen()
		o.live, err = r.Writer.Patch(ctx, o.change, content, r.Ledger)
		if err != nil {
			return err
		}
		want.Object = o.live
		r.outcome.patched = append(r.outcome.patched, o)
	}
	return nil
}

// formerPatch returns the patch that an object had before the update, and whether it has another one now.
// If it differs, nil content means that the object had no patch.
func (r *Rollback) formerPatch(
	ctx context.Context, item *record.Item,
) (content map[string]any, differs bool, _ error) {
	before := r.Backup.Record.Find(item.ID)
	isPatched := item.Undo != nil
	wasPatched := before != nil && before.Undo != nil
	if !isPatched || !wasPatched {
		// Either the object is not patched, or the update has patched it for the first time, which is taken back.
		return nil, isPatched, nil
	}

	former := r.Backup.Patches[before.Key]
	if former == nil {
		// The backup has only the patches that the update was to replace.
		return nil, false, nil
	}

	current, exists, err := livePatch(ctx, r.Access, r.Budget, r.Owner, item)
	// Nothing is left to restore if the object is gone, or if the update has failed before it changed the patch.
	if err != nil || !exists || bytes.Equal(current, former) {
		return nil, false, err
	}
	if err := kjson.Unmarshal(former, &content); err != nil {
		return nil, false, fmt.Errorf("%s: its previous patch cannot be read", item.ID)
	}
	return content, true, nil
}
