package apply

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// discoveryPause is the pause between two searches for the kinds of new CRDs.
const discoveryPause = 200 * time.Millisecond

// awaitDiscovery waits until discovery lists the kinds that the apply has installed. It lags behind an
// established CRD, and the charts of the next components ask it.
func (r *runner) awaitDiscovery(ctx context.Context) error {
	catalog := r.access.Cluster.Catalog
	var written []object.Manifest
	for _, change := range r.plan.Checked.Changes {
		if change.Action == decide.Keep || change.KeepsContent() || change.IsPatch() || change.Policies.PurgeOrder != nil {
			continue
		}
		written = append(written, object.Manifest{Object: change.Object})
		if change.ID.GroupKind() == object.APIServiceKind {
			catalog.ForgetTypes(ctx)
		}
	}
	open, limit := slices.Collect(maps.Keys(crd.DefinedTypes(written))), time.After(r.access.TypesGrace)
	for {
		open = slices.DeleteFunc(open, func(gvk schema.GroupVersionKind) bool {
			_, err := catalog.TypeFor(ctx, gvk)
			return err == nil || cluster.IsLoggedOut(err)
		})
		if len(open) == 0 {
			return nil
		}
		select {
		case <-time.After(discoveryPause):
			catalog.ForgetTypes(ctx)
		case <-ctx.Done():
			return ctx.Err()
		case <-limit:
			r.warnings = append(r.warnings, fault.Warning{
				Title: fmt.Sprintf("The cluster does not list a kind of component %s", r.plan.Preview.Component),
				Lines: []string{fmt.Sprintf(" After %s, discovery still lacks %s of %s. Charts that ask for this kind need a second apply.",
					r.access.TypesGrace, open[0].Kind, open[0].GroupVersion())},
			})
			return nil
		}
	}
}
