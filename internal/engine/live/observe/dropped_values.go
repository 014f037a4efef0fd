package observe

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// changedSinceApply is [Projection.unexpected] without the values that the API server drops, such as
// "minReadySeconds: 0". They look removed if a restore from a backup has lost the managedFields.
func (p *Projection) changedSinceApply(
	ctx context.Context, s *session.Access, item *record.Item, live *unstructured.Unstructured,
) (*fieldpath.Set, error) {
	differing, err := p.unexpected(ctx, s, item, live)
	if err != nil {
		return nil, err
	}
	applied, err := contentOf(p.Applied)
	if err != nil {
		return nil, err
	}
	return withoutNeverStored(differing, applied, live.Object), nil
}

func withoutNeverStored(differing *fieldpath.Set, applied, live map[string]any) *fieldpath.Set {
	stored := asStored(applied)
	return fields.Filter(differing, func(path fieldpath.Path) bool {
		_, isApplied := fields.At(applied, path)
		_, isStored := fields.At(stored, path)
		_, isLive := fields.At(live, path)
		return !isApplied || isStored || isLive
	})
}
