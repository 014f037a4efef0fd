package ledger

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// TakeHashes records hashes of the written objects as they are in the cluster, now that all are
// ready. They let the next refresh tell drift from what the API server has added. Objects that were
// not written keep their hash, because changes of others are drift. The unseen objects get no hash.
//
// Hashes of the applied fields are kept in the record and in private state. The record has them for
// an import, and private state has the renewed ones. After an upgrade of Kubernetes, the server may
// print an unchanged object differently. A refresh then asks once with a dry run, and remembers the
// answer without writing to the cluster.
//
// An apply reads its objects again at the end only if it had to wait. Otherwise, the answers to its
// writes say what the API server has made of them.
func (l *Ledger) TakeHashes(ctx context.Context, unseen map[object.ID]bool, prior record.Private) error {
	live, err := l.finalObjects(ctx)
	if err != nil {
		return err
	}
	l.unused, l.proofs = observe.UnusedConfig(l.record.Inventory, live), prior.Proofs()
	for i := range l.record.Inventory {
		item := &l.record.Inventory[i]
		if live[item.ID] == nil || item.Planned == "" || item.Live != "" || unseen[item.ID] {
			continue
		}
		if err := l.takeHash(ctx, item, live[item.ID]); err != nil {
			return fmt.Errorf("%s: %w", item.ID, err)
		}
	}
	l.schemas, err = observe.PackedSchemas(l.record, live, prior.Schemas)
	return err
}

// Waited notes that others have had time to change the applied objects.
func (l *Ledger) Waited() { l.waited = true }

// finalObjects returns the live objects of the component. It reads them again only if others had time
// to change them.
func (l *Ledger) finalObjects(ctx context.Context) (observe.LiveObjects, error) {
	unseen := func(item record.Item) bool { return l.live[item.ID] == nil }
	if l.waited || slices.ContainsFunc(l.record.Inventory, unseen) {
		// A stopped operator no longer converts its instances. They get their hash from a later refresh.
		live, _, err := observe.ListAvailable(ctx, l.access, l.author.Owner, l.record.Inventory, observe.Refuse)
		for _, item := range l.record.Inventory {
			if err == nil && item.Patch && l.live[item.ID] != nil {
				live[item.ID] = l.live[item.ID] // The list has only the objects of the component.
			}
		}
		return live, err
	}
	return l.live, nil
}

func (l *Ledger) takeHash(ctx context.Context, item *record.Item, live *unstructured.Unstructured) error {
	planned, err := object.DecodeCanonical(item.Planned)
	if err != nil {
		return err
	}
	projected, err := observe.Project(ctx, l.access, fields.Fill(planned, live.Object, item.Ignored), live.Object)
	if err != nil {
		return err
	}
	if item.Live, err = projected.Hash(l.record.Key); err != nil {
		return err
	}
	item.Folded = fields.FoldedHashes(l.record.Key, planned, live.Object)
	l.proofs[item.Key] = observe.Comparison{Key: l.record.Key, Item: item, Planned: planned, Live: live}.Proof(item.Live)
	return nil
}
