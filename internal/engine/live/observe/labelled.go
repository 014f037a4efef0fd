package observe

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// FindLabelled rebuilds the inventory of a component without a record: it searches all types that the user may list for
// the owner's label. If a LIST in all namespaces is refused, it searches that of the owner, and partial is true. It
// fails if a type cannot be read for another reason, because the component would forget its objects.
func FindLabelled(
	ctx context.Context, s *session.Access, owner component.Owner,
) (items []record.Item, partial bool, _ error) {
	_, namespace, _, _ := component.LiveOwner{ID: owner.ID}.ParseID()
	types, err := s.ProviderCluster().Catalog.DeletableTypes(ctx, cluster.AllGroups)
	if err != nil {
		return nil, false, searchError(s, err)
	}

	var mu sync.Mutex
	group, ctx := parallel.WithContext(ctx)
	group.SetLimit(s.Options.Workers)
	// Without a record, nothing says whether the objects still have the label of an early version of the provider.
	owner.HasFormerLabels = true
	for _, served := range types {
		for _, selector := range s.OwnerLabels().Selectors(owner) {
			group.Go(func() error {
				list, err := s.ProviderCluster().ListStored(ctx, served, "", selector)
				refused := isRefused(err)
				if refused && served.Namespaced {
					list, err = s.ProviderCluster().ListStored(ctx, served, namespace, selector)
				}
				if err != nil && !isRefused(err) {
					return searchError(s, fmt.Errorf("listing %s: %w", object.ShortKind(served.GVK.GroupKind()), err))
				}

				mu.Lock()
				defer mu.Unlock()
				partial = partial || refused
				for _, found := range list {
					if isOwned(s, found, owner) {
						items = append(items, itemOfLive(s, served, found))
					}
				}
				return nil
			})
		}
	}

	err = group.Wait()
	slices.SortFunc(items, func(a, b record.Item) int { return strings.Compare(a.Key, b.Key) })
	return items, partial, err
}

// isRefused reports whether RBAC or admission has refused a request.
func isRefused(err error) bool {
	reason := cluster.ReasonOf(err)
	return reason == cluster.Forbidden || reason == cluster.Denied
}

// searchError returns the error of a search that could not read all types. Only a type that cannot be served now, as
// with a broken webhook, gets the advice to try again.
func searchError(s *session.Access, err error) error {
	if !cluster.IsUnreadable(err) {
		return s.ConnectionError(err)
	}
	return fault.ComponentErrorf("The objects of the component cannot be found",
		"The component has no record, so the provider has to search all kinds for its ownership label. This failed: %w. "+
			"Run the same command again when the API server can list all kinds.", err)
}

// isOwned reports whether an object with the label of a component really belongs to it. Controllers copy labels, and
// these copies do not count.
func isOwned(s *session.Access, found metav1.PartialObjectMetadata, owner component.Owner) bool {
	// The provider has written the object, but a controller has set the label: the object is of another component.
	overwritten := record.IsOwnerLabelSetByController(s, &found) && !record.LastWrite(s, &found).IsZero()
	// An object that a controller has created can have both the label and the annotation with the ID of its parent.
	return !overwritten && s.OwnerLabels().OwnerOf(&found).ID == owner.ID && metav1.GetControllerOf(&found) == nil
}

// itemOfLive restores the inventory entry of an object from its annotations.
func itemOfLive(s *session.Access, served object.Type, found metav1.PartialObjectMetadata) record.Item {
	id := object.ID{Group: served.GVK.Group, Kind: served.GVK.Kind, Namespace: found.Namespace, Name: found.Name}
	annotated := &unstructured.Unstructured{Object: map[string]any{}}
	annotated.SetAnnotations(found.Annotations)
	defaults := component.Defaults{Delete: component.DeleteDelete}
	// Invalid annotations were refused before the object was applied.
	policies, _ := component.PoliciesOf(annotated, s.Options.AnnotationPrefix, defaults)

	item := record.Item{
		Key: id.String(),
		ID:  id,
		Traits: record.Traits{
			APIVersion:     served.GVK.GroupVersion().String(),
			Namespaced:     served.Namespaced,
			DeleteOrder:    policies.DeleteOrder,
			DeletePolicy:   policies.Delete,
			DeleteExplicit: policies.DeleteExplicit,
			Adopted:        s.OwnerLabels().IsAdopted(&found),
		},
		ApplyOrder: policies.ApplyOrder,
		Digest:     s.OwnerLabels().DigestOf(&found),
		Phase:      record.ItemReady,
	}
	if policies.Reconcile.WritesOnce() {
		// This is how the record marks an object that no apply may update.
		item.Digest = record.CreateOnceDigest
	}
	return item
}
