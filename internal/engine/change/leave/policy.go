package leave

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// InPrune returns the fate that the policies alone give an object which is no longer rendered.
func InPrune(item record.Item) *Fate { return ByPolicy(item, false) }

// InDestroy returns the fates that the policies alone give the objects of a deleted component.
func InDestroy(inventory []record.Item) Fates {
	fates := make(Fates, len(inventory))
	for i, item := range inventory {
		fates[i] = ByPolicy(item, true)
	}
	return fates
}

// AfterHooks returns the fates of a deletion for its present inventory, which delete hooks add to and rewrite. What such a
// hook has brought goes by its policy.
func (all Fates) AfterHooks(inventory []record.Item) Fates {
	decided := make(map[object.ID]*Fate, len(all))
	for _, fate := range all {
		decided[fate.Item.ID] = fate
	}

	fates := InDestroy(inventory)
	for i, fate := range fates {
		earlier := decided[fate.Item.ID]
		if earlier == nil {
			continue
		}
		// A hook that rewrites an object can change its policy, but none of these reasons.
		if earlier.Action == Spare || earlier.Action == DeleteWithoutPVCs && !fate.Stays() || earlier.Reason == Moved {
			updated := *earlier
			updated.Item = fate.Item
			updated.Item.PasswordOf = earlier.Item.PasswordOf // The inventory can lack it.
			fates[i] = &updated
		}
	}
	return fates
}

// ByPolicy is the rule that needs nothing but the item, which has the strictest of the delete policies that apply to
// it. wholeComponent is true for a destroy or a replacement, and false for a prune.
func ByPolicy(item record.Item, wholeComponent bool) *Fate {
	fate := &Fate{Item: item}
	orphaned := item.DeletePolicy.Orphans(wholeComponent)

	// The order matters. A patched object also belongs to another owner, but needs its patch taken back. Among
	// the other cases, the first one gives the reason that the user reads.
	switch {
	case item.IsPatch && orphaned:
		// A patched object is never deleted, so its delete policy only decides about the patch.
		fate.Keep(KeptPatch, "")
	case item.IsPatch:
		fate.Keep(Patched, "")
	case item.OwnedByOthers:
		fate.Keep(OfOthers, "")
	case orphaned:
		fate.Keep(Policy, "")
	case item.StaysAsAdopted():
		fate.Keep(Adopted, "")
	}
	return fate
}

// byPolicy is [ByPolicy] with the policy that the component has now, and with the reason that its user knows.
func (d *decider) byPolicy(item record.Item) *Fate {
	// The item has the policy of the last apply. Either one keeps the object, because a mistaken deletion cannot be undone.
	if !item.DeleteExplicit && d.Component.Defaults.Delete == component.DeleteOrphan {
		item.DeletePolicy = component.DeleteOrphan
	}

	fate := ByPolicy(item, d.Occasion.removesComponent())
	if fate.Reason != Policy {
		return fate
	}

	// Argo CD's option Prune gives an object this policy. A destroy would delete the object, so it stays the component's own.
	isKeptOnlyInPrune := item.DeletePolicy == component.DeleteOrphanOnApply && !item.DeleteExplicit && !loss.IsDataOwner(item.ID.GroupKind())
	if isKeptOnlyInPrune {
		fate.Action = Spare
	}
	if isKeptOnlyInPrune || item.DeletePolicy == component.DeleteOrphan && item.DeleteExplicit {
		fate.Reason, fate.For = originOfPolicy(item.ID, d.prior.Objects[item.Key])
	}
	return fate
}

// originOfPolicy returns why an object has a delete policy that keeps it. The provider turns the rules of Helm, Argo CD and Flux
// into such a policy. The user has never set it then, so the reason names the rule instead.
func originOfPolicy(id object.ID, stateJSON string) (_ Reason, mark string) {
	content, _ := object.DecodeCanonical(stateJSON) // An object that was never applied has no text.
	applied := &unstructured.Unstructured{Object: content}
	if mark := component.KeepMarkOf(applied); mark != "" {
		return KeepMark, mark
	}

	// The rendering gives the files of crds/ an apply order of their own, by which they can be recognized.
	for key, value := range applied.GetAnnotations() {
		if id.GroupKind() == crd.Kind && strings.HasSuffix(key, "/apply-order") && component.IsOrderOfCRDs(value) {
			return ChartCRD, ""
		}
	}
	return Policy, ""
}
