package component

import (
	"cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// CompareHooks sorts hooks by their position among the waves. Then it sorts them like Helm: by weight,
// name and kind.
func CompareHooks(a, b *Want) int {
	return cmp.Or(
		cmp.Compare(a.Policies.ApplyOrder, b.Policies.ApplyOrder),
		cmp.Compare(a.Hook.Weight, b.Hook.Weight),
		cmp.Compare(a.ID.Name, b.ID.Name),
		cmp.Compare(a.Hook.KindRank, b.Hook.KindRank),
		cmp.Compare(a.ID.Kind, b.ID.Kind),
	)
}

// IsTask reports whether an object is a Job or a Pod. As a hook, it runs to its end.
func (w *Want) IsTask() bool {
	return w.ID.GroupKind() == object.JobKind || w.ID.GroupKind() == object.PodKind
}

// IsHookWithSharedID reports whether an object is a hook that shares its ID with another object.
func (w *Want) IsHookWithSharedID() bool { return w.Hook != nil && w.Hook.SharesID }

// IsInactiveHook reports whether an object is a hook that does not run in this revision.
func (w *Want) IsInactiveHook() bool { return w.Hook != nil && w.Hook.Inactive }

// IsTemporary reports whether an object is a hook that is deleted at the end of its event.
func (w *Want) IsTemporary() bool { return w.Hook != nil && w.Hook.Temporary }

// ServesHooks reports whether an object exists only for the other hooks of its event, such as the
// ServiceAccount of a Job.
func (w *Want) ServesHooks() bool { return w.IsTemporary() && !w.IsTask() }

// IsInstallTask reports whether an object is a Job or a Pod that runs as a hook, but not at upgrades. Such a hook has
// a reconcile policy that writes it only once.
func (w *Want) IsInstallTask() bool {
	return w.Hook != nil && w.IsTask() && w.Policies.Reconcile.WritesOnce()
}

// IsApplication reports whether an object is a lasting workload of the component itself, such as its Deployment.
// Jobs, Pods and hooks are not.
func (w *Want) IsApplication() bool {
	// The object may belong to somebody else if the component only patches it, or only creates it if it is absent.
	mayBeOthers := w.IsPatch() || w.Policies.Reconcile == ReconcileIfAbsent
	return object.ControlsPods(w.ID.GroupKind()) && !w.IsTask() && w.Hook == nil && !mayBeOthers
}
