package observe

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// AddHelmObjects adds to live the objects of the Helm release that the component is taking over, if they do not have
// its ownership labels yet. It reads them one by one, which only happens until the takeover is complete.
func AddHelmObjects(ctx context.Context, s *session.Access, rec *record.Record, live LiveObjects) error {
	if !record.TakingOver(rec) {
		return nil
	}

	unlabelled := slices.DeleteFunc(slices.Clone(rec.Inventory), func(item record.Item) bool {
		return live[item.ID] != nil
	})
	get := func(ctx context.Context, item record.Item) (*unstructured.Unstructured, error) {
		live, err := GetItem(ctx, s, &item)
		if cluster.ReasonOf(err) == cluster.Forbidden {
			// Leave the object out. For example, Helm lists a CRD of the chart even if the platform has installed it.
			return live, nil
		}
		return live, err
	}
	found, err := parallel.Map(ctx, s.Options.Workers, unlabelled, get)
	if err != nil {
		return err
	}

	for i, object := range found {
		if object != nil && BelongsToRelease(s, object, rec) {
			live[unlabelled[i].ID] = object
		}
	}
	return nil
}

// BelongsToRelease reports whether an object belongs to the Helm release that the component takes over, and to nobody
// else. live may be nil.
func BelongsToRelease(s *session.Access, live *unstructured.Unstructured, rec *record.Record) bool {
	if live == nil || !record.TakingOver(rec) {
		return false
	}
	hasOwnerLabel := s.OwnerLabels().OwnerOf(live).Hash != ""
	if hasOwnerLabel || rec.Find(object.IDOf(live)) == nil {
		return false
	}

	// Helm does not annotate hooks and the objects of crds/. For these, it suffices that the inventory lists them.
	namedRelease := release.NameInAnnotations(live.GetAnnotations())
	return namedRelease == "" || rec.TakesOver(namedRelease)
}

// WasOnlyLabelled reports whether the takeover of a Helm release has put the ownership labels on an object, and no
// apply has written its content since. So Helm still manages its fields. That happens to an object that the release
// has, but that the component's chart no longer renders. live and rec may be nil.
func WasOnlyLabelled(s *session.Access, live *unstructured.Unstructured, rec *record.Record) bool {
	if live == nil || rec == nil {
		return false
	}
	// The object must have both Helm's annotation for a release with the component's name, and the component's owner
	// ID.
	namesRelease := live.GetAnnotations()[object.ReleaseNameAnnotation] == rec.Name
	if !namesRelease || s.OwnerLabels().OwnerOf(live).ID != rec.OwnerID {
		return false
	}

	item := rec.Find(object.IDOf(live))
	return item != nil && item.IsUnwritten()
}

// IsHelmHook reports whether a live object exists and is a hook.
func IsHelmHook(live *unstructured.Unstructured) bool {
	return live != nil && release.IsHook(live)
}

// IsFailedHelmHook reports whether a live object is a hook that has failed.
func IsFailedHelmHook(live *unstructured.Unstructured) bool {
	return release.IsHook(live) && diagnosis.HasFailed(live)
}

// CopyPolicyAnnotations copies the annotations that are meant for this provider, such as delete-policy, from one object into
// content. Neither Helm nor the owner of an object that the component leaves alone sets them, so their absence is no
// difference.
func CopyPolicyAnnotations(s *session.Access, content, from map[string]any) {
	for key, value := range (&unstructured.Unstructured{Object: from}).GetAnnotations() {
		if key == component.DependsOnAnnotation || object.IsOurKey(key, s.Options.AnnotationPrefix) {
			_ = unstructured.SetNestedField(content, value, "metadata", "annotations", key)
		}
	}
}
