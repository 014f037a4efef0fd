package takeover

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// helmManifest is an object as one revision of a Helm release has it.
type helmManifest struct {
	*component.Want
	*helmRevision
}

// helmObject has the manifests of one object, the newest first.
type helmObject []*helmManifest

// inventory returns the objects that belong to the release, each with the manifest that Helm has applied last.
//
// Helm does not record how far an unfinished revision has come, so a refresh asks the live objects. Plan and
// apply find its answer in private state, because planned values must not depend on the cluster.
func (h *helmHistory) inventory(
	ctx context.Context, s *session.Access, private record.Private,
) ([]*helmManifest, error) {
	objects, err := h.objects(ctx, s)
	if err != nil {
		return nil, err
	}

	refreshed := private.Items()
	lastApplied := func(ctx context.Context, o helmObject) (*helmManifest, error) {
		switch {
		case len(o) == 1 && h.surelyBelongs(o):
			// There is nothing to choose, as for each regular object of a release whose last upgrade has succeeded.
			return o[0], nil
		case len(refreshed) > 0:
			// A refresh has asked the live objects already.
			return o.asRefreshed(refreshed, private), nil
		}

		// An object that the user may not read counts as missing.
		item := record.ItemOf(o[0].Want)
		live, err := observe.GetItem(ctx, s, &item)
		if err != nil && cluster.ReasonOf(err) != cluster.Forbidden {
			return nil, err
		}

		if h.surelyBelongs(o) || h.owns(s, o[0].Want, live) {
			return o.closestTo(live), nil
		}
		// For example, a failed upgrade has ended before it created this object.
		return nil, nil
	}

	applied, err := parallel.Map(ctx, s.Options.Workers, objects, lastApplied)
	return slices.DeleteFunc(applied, func(m *helmManifest) bool { return m == nil }), err
}

// objects returns the objects of all revisions. Those before a deployed revision only add the hooks that it
// lacks: a rollback leaves the Job of a failed migration behind, and the next upgrade must replace it.
func (h *helmHistory) objects(ctx context.Context, s *session.Access) ([]helmObject, error) {
	var objects []helmObject
	positions := map[object.ID]int{}
	for i, revision := range h.revisions {
		wants, _, err := observe.Resolve(ctx, s, h.component, revision.rendered.Wants)
		if err != nil {
			return nil, err
		}

		// The newest revision has succeeded, so it has replaced this earlier one.
		superseded := i > 0 && h.Deployed()
		for _, want := range wants {
			at, known := positions[want.ID]
			switch {
			case superseded && (known || want.Hook == nil):
				// Of such a revision, only the hooks count that no newer one has.
				continue
			case !known:
				// This is the newest manifest of the object.
				at = len(objects)
				positions[want.ID] = at
				objects = append(objects, nil)
			case objects[at][0].Policies.Delete == component.DeleteOrphan:
				// A newer revision asks to keep the object, although it may not have reached it.
				want.Policies.Delete = component.DeleteOrphan
				want.Policies.DeleteExplicit = true
			}
			objects[at] = append(objects[at], &helmManifest{want, revision})
		}
	}
	return objects, nil
}

// surelyBelongs reports whether an object is part of the release, however far Helm has come.
func (h *helmHistory) surelyBelongs(o helmObject) bool {
	if h.Deployed() {
		// The newest revision has succeeded, so its objects belong. Any other object is the hook of an earlier, failed
		// revision, and may never have run.
		return o[0].helmRevision == h.revisions[0]
	}
	// An unfinished upgrade may or may not have created or deleted an object, unless all revisions have it.
	return len(o) >= len(h.revisions) && !h.mayNotHaveRun(o[0].Want)
}

// mayNotHaveRun reports whether an object is a hook, or runs like one, in a release that was never deployed.
func (h *helmHistory) mayNotHaveRun(want *component.Want) bool {
	return !h.WasDeployed && want.Policies.Reconcile != component.ReconcileOnObjectChange
}

// owns reports whether a live object, which may be nil, shows that it belongs to the release. Helm puts no
// ownership labels on hooks.
func (h *helmHistory) owns(s *session.Access, want *component.Want, live *unstructured.Unstructured) bool {
	// An object with the ownership labels of a component no longer belongs to Helm.
	if live == nil || s.OwnerLabels().OwnerOf(live).Hash != "" {
		return false
	}
	if h.mayNotHaveRun(want) {
		// Only a hook that has visibly failed enters the record, where it is marked to run again.
		return want.Hook != nil && observe.IsFailedHelmHook(live)
	}
	return release.NameInAnnotations(live.GetAnnotations()) == h.String() || (want.Hook != nil && release.IsHook(live))
}

// closestTo returns the manifest that agrees best with the live object, and the newest of several such ones. If live
// is nil, nothing shows that an unfinished upgrade has reached the object, so it returns the oldest.
func (o helmObject) closestTo(live *unstructured.Unstructured) *helmManifest {
	if live == nil {
		return o[len(o)-1]
	}
	return slices.MaxFunc(o, func(a, b *helmManifest) int {
		return agreement(a.Object, live) - agreement(b.Object, live)
	})
}

// agreement counts the values of a manifest that the live object has, less those that it lacks.
func agreement(manifest, live *unstructured.Unstructured) int {
	count := 0
	for at, leaf := range jsonvalue.Leaves(manifest.Object) {
		value, has := jsonvalue.ValueAt(live.Object, at.Pointer())
		if has && object.LeafText(value) == object.LeafText(leaf) {
			count++
		} else {
			count--
		}
	}
	return count
}

// asRefreshed returns the manifest that the last refresh has chosen; nil if it has left out the object.
func (o helmObject) asRefreshed(items map[string]record.PrivateItem, private record.Private) *helmManifest {
	var listed *helmManifest
	for _, m := range o {
		if _, has := items[m.Key]; !has {
			continue
		}
		// Two revisions that differ only in a secret need the hashes of the masked values to be told apart.
		if m.planned.ManifestDigests[m.Key] == private.ManifestDigests[m.Key] &&
			maps.Equal(m.planned.MaskedValues[m.Key], private.MaskedValues[m.Key]) {
			return m
		}
		// If no manifest matches, the oldest one with a listed key is used.
		listed = m
	}
	return listed
}
