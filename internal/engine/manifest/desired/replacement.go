package desired

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// allowForDeletion marks the fields of a create as unknown that depend on whether its own objects exist, such as a
// password that templates look up. It changes no value.
//
// A replacement deletes these objects between Terraform's two plans. If the second plan then differed from the first,
// Terraform would refuse the create, and the component would be gone. Terraform does not always say that a create is
// half of a replacement, so this applies whoever owns the objects.
func (r *Renderer) allowForDeletion(ctx context.Context, req Request, set Set) (Set, error) {
	// Terraform compares neither a trial nor the plans that a running apply makes.
	isCompared := r.future == nil && !req.Continued
	if !req.IsCreate() || !isCompared {
		return set, nil
	}

	// After a rename, templates may omit a Secret because they find that of the former component.
	replaced := req.replacedObjects()
	looksUpReplaced := slices.ContainsFunc(set.Rendered.Queries, func(q lookup.Query) bool {
		return slices.Contains(replaced, forecast.IDOf(q))
	})
	if !set.Rendered.FoundOwn && !looksUpReplaced {
		return set, nil
	}

	// This predicts the second plan. Its secrets are not masked, so its objects must never be shown or applied.
	release := req.recordedRelease()
	release.OnlyNamesShown = true
	release.deleted = replaced
	for _, want := range set.Rendered.Wants {
		release.deleted = append(release.deleted, placedIn(want.Rendered, req.Component.ObjectNamespace()))
	}
	later, err := r.Render(ctx, req.Component, req.Inputs, release, inputs.Lookup(ctx, r.Inputs.Access))
	if err != nil {
		// A chart that fails without its objects is no error, because they may stay. Only an interruption is.
		return set, ctx.Err()
	}

	gains := later.addsObjectsTo(set.Rendered)
	changes := set.Rendered.addsObjectsTo(later) || later.changesKnownFieldsOf(set.Rendered)
	// Other creates adopt objects or resume an installation. Their plans keep the names and the overview.
	if (gains || changes) && (req.Release.Replaces != nil || r.mayReplaceTainted(ctx, req, set.Rendered)) {
		set.MayGainObjects = gains
		set.MayChangeContent = changes
	}
	set.Rendered = set.Rendered.NondeterministicSince(later)
	return set, nil
}

// mayReplaceTainted reports whether a create finds a component that Terraform deletes first if it is tainted.
func (r *Renderer) mayReplaceTainted(ctx context.Context, req Request, rendered *Rendered) bool {
	if req.Record != nil {
		return record.IsComplete(req.Record)
	}

	// If the record is lost, only the ownership labels tell that component from objects to adopt.
	access := r.Inputs.Access
	return slices.ContainsFunc(rendered.Wants, func(want *component.Want) bool {
		// The checks of the plan read the object again, and report an error.
		found, _ := lookUpLive(ctx, access, req.Component, want)
		return found != nil && access.OwnerLabels().OwnerOf(&unstructured.Unstructured{Object: found}).Hash == req.Owner.Hash
	})
}

// replacedObjects returns the objects of the instance that a create replaces, if Terraform has named it.
func (req Request) replacedObjects() []object.ID {
	if req.Release.Replaces == nil {
		return nil
	}

	var ids []object.ID
	for _, stored := range req.Release.Replaces.Inventory {
		if item, err := stored.Item(); err == nil && !item.OwnedByOthers {
			ids = append(ids, item.ID)
		}
	}
	return ids
}

// MayDifferAfterDeletion reports whether the second plan of a replacement may describe other objects than this one.
func (s Set) MayDifferAfterDeletion() bool { return s.MayGainObjects || s.MayChangeContent }

// addsObjectsTo reports whether a rendering applies an object that another one does not. Generated names do not count.
func (r *Rendered) addsObjectsTo(other *Rendered) bool {
	others := other.byKey()
	return slices.ContainsFunc(r.Wants, func(want *component.Want) bool {
		if want.IsInactiveHook() || want.Nondeterministic == component.NondeterministicIdentity {
			return false
		}
		return others[want.Key] == nil || others[want.Key].IsInactiveHook()
	})
}

// changesKnownFieldsOf reports whether a rendering differs from another one in a field without a new generated value.
func (r *Rendered) changesKnownFieldsOf(other *Rendered) bool {
	others := other.byKey()
	return slices.ContainsFunc(r.Wants, func(want *component.Want) bool {
		if others[want.Key] == nil {
			return false
		}
		changed := jsonvalue.Differences(want.Object.Object, others[want.Key].Object.Object)
		return slices.ContainsFunc(changed, func(pointer string) bool {
			return !fields.IsWithin(pointer, want.NondeterministicFields)
		})
	})
}

// withoutObjects returns a lookup that does not find some objects by their names.
func withoutObjects(ask lookup.Func, ids []object.ID) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		if slices.Contains(ids, forecast.IDOf(q)) {
			return nil, nil
		}
		return ask(q)
	}
}
