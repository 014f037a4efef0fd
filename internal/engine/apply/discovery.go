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

// awaitDiscovery waits until discovery lists the kinds that the apply has installed, without the versions that it has
// removed. Discovery lags behind an established CRD, and the next components ask it. If it takes too long, the apply
// only warns.
func (r *runner) awaitDiscovery(ctx context.Context) error {
	catalog := r.access.Cluster.Catalog
	var written, former []object.Manifest
	for _, change := range r.plan.Checked.Changes {
		if !installsManifest(change) {
			continue
		}
		written = append(written, object.Manifest{Object: change.Object})
		if change.Live != nil {
			former = append(former, object.Manifest{Object: change.Live})
		}
		if change.ID.GroupKind() == object.APIServiceKind {
			// No manifest says which kinds an APIService brings, so there is none to wait for.
			catalog.ForgetTypes(ctx)
		}
	}

	// A version that only the former CRD serves is pending until it has left discovery.
	defined := crd.DefinedTypes(written)
	pending := slices.Collect(maps.Keys(crd.DefinedTypes(slices.Concat(written, former))))
	limit := time.After(r.access.TypesGrace)
	for {
		pending = slices.DeleteFunc(pending, func(gvk schema.GroupVersionKind) bool {
			_, err := catalog.TypeFor(ctx, gvk)
			_, wanted := defined[gvk]
			return endsWaitForKind(wanted, err)
		})
		if len(pending) == 0 {
			return nil
		}

		select {
		case <-time.After(discoveryPause):
			catalog.ForgetTypes(ctx)
		case <-ctx.Done():
			return ctx.Err()
		case <-limit:
			r.warnings = append(r.warnings, fault.Warning{
				Title: fmt.Sprintf("Discovery lags behind a CRD of component %s", r.plan.Preview.Component),
				Lines: []string{fmt.Sprintf(
					" After %s, discovery is still out of date for %s of %s. Charts that ask for this kind need a second apply.",
					r.access.TypesGrace, pending[0].Kind, pending[0].GroupVersion())},
			})
			return nil
		}
	}
}

// installsManifest reports whether the apply writes the whole manifest of an object, and leaves it in the cluster.
func installsManifest(change *decide.Change) bool {
	// The apply has not written the manifest of such an object, or has written only a part.
	lacksManifest := change.Action() == decide.Keep || change.KeepsContent() || change.IsPatch()
	isDeletedAgain := change.Policies.PurgeOrder != nil
	return !lacksManifest && !isDeletedAgain
}

// endsWaitForKind reports whether discovery is up to date for a kind, or the login has expired, so that waiting is of no
// use. wanted is false for a version that the apply has removed.
func endsWaitForKind(wanted bool, lookupErr error) bool {
	isListed := lookupErr == nil
	return isListed == wanted || cluster.IsLoggedOut(lookupErr)
}
