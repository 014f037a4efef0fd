package schedule

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
)

// The steps of a deletion.
const (
	// RunHooks runs the hooks of an event.
	RunHooks Kind = "run hooks"
	// DeleteExcept deletes the remaining objects of the inventory that are [Step.Due], but not [Step.IDs].
	DeleteExcept Kind = "delete except"
	// DeleteRecord deletes the record and releases the Lease.
	DeleteRecord Kind = "delete record"
)

// Deletion returns the steps that delete a component. The Namespaces of post-delete hooks stay until
// these hooks have run. The Namespace of the record is deleted last.
func Deletion(namespace string, hooks []record.Hook) []Step {
	recordNamespace := object.ID{Kind: "Namespace", Name: namespace}
	var steps []Step
	if slices.ContainsFunc(hooks, func(recorded record.Hook) bool { return recorded.Event == hook.PreDelete }) {
		steps = append(steps, Step{Kind: RunHooks, Event: hook.PreDelete})
	}

	var hookNamespaces []object.ID
	postDeleteBegun := false
	for _, recorded := range hooks {
		if recorded.Event == hook.PostDelete {
			obj := unstructured.Unstructured{Object: recorded.Object}
			hookNamespaces = append(hookNamespaces, object.ID{Kind: "Namespace", Name: obj.GetNamespace()})
			postDeleteBegun = postDeleteBegun || recorded.Progress != ""
		}
	}

	// An earlier destroy may have been interrupted during the post-delete hooks. The regular objects are gone then,
	// and this step would delete the hooks.
	if len(hookNamespaces) > 0 && !postDeleteBegun {
		steps = append(steps, Step{
			Kind:  DeleteExcept,
			IDs:   append(hookNamespaces, recordNamespace),
			Event: hook.PostDelete,
		})
	}
	if len(hookNamespaces) > 0 {
		steps = append(steps, Step{Kind: RunHooks, Event: hook.PostDelete})
	}

	// The last step deletes what remains after the record: its Namespace, if that belongs to the component.
	return append(steps,
		Step{Kind: DeleteExcept, IDs: []object.ID{recordNamespace}},
		Step{Kind: DeleteRecord},
		Step{Kind: DeleteExcept},
	)
}

// Due returns the removals that a step of the kind [DeleteExcept] carries out. hooks are those of the record.
//
// The objects of other hooks stay until the post-delete hooks have run. Helm never deletes them, so a post-delete Job
// may run as the ServiceAccount of a pre-install hook.
func (s Step) Due(removals leave.Fates, hooks []record.Hook) leave.Fates {
	if s.Event != hook.PostDelete {
		return removals
	}

	var due, staying leave.Fates
	for _, removal := range removals {
		switch {
		case removal.Stays() && isHookOf(hooks, hook.PostDelete, removal.Item.ID):
			// It keeps its ownership labels for now. Otherwise, the hook would adopt it instead of running.
		case mayServePostDeleteHooks(removal.Item, hooks) && !removal.SparesSecret():
			staying = append(staying, removal)
		default:
			due = append(due, removal)
		}
	}

	// An object cannot outlast one that it uses. The loop also visits the removals that it appends.
	for i := 0; i < len(due); i++ {
		for _, removal := range staying {
			if !due[i].Stays() && uses(removal.Item, due[i].Item.ID) && !slices.Contains(due, removal) {
				due = append(due, removal)
			}
		}
	}
	return due
}

// mayServePostDeleteHooks reports whether an object comes from a hook, and can outlast the regular objects.
func mayServePostDeleteHooks(item record.Item, hooks []record.Hook) bool {
	// The entry of a pre-delete hook lacks Hook. It has Planned only if it is that of a regular object with the same ID.
	isHook := item.Hook || (item.Planned == "" && isHookOf(hooks, hook.PreDelete, item.ID))
	// A Job or a Pod has done its work, and even a finished pod blocks the deletion of its PVCs.
	isTask := item.ID.GroupKind() == object.JobKind || item.ID.GroupKind() == object.PodKind
	// The finalizers of a managed type need its operator, which is among the regular objects.
	return isHook && !isTask && !item.Managed
}

// uses reports whether an object has to be gone before another one can be deleted.
func uses(item record.Item, other object.ID) bool {
	switch {
	case slices.Contains(item.DependsOn, other):
		return true
	case other.GroupKind() == object.PVCKind:
		return loss.MountsIn(item.ID, item.Planned).Cover(other)
	}
	// Only the live objects would tell which PVC is bound to a PV.
	return other.GroupKind() == object.VolumeKind && item.ID.GroupKind() == object.PVCKind
}

// isHookOf reports whether an object is one of the delete hooks for an event.
func isHookOf(hooks []record.Hook, event string, id object.ID) bool {
	return slices.ContainsFunc(hooks, func(recorded record.Hook) bool {
		own := object.IDOf(&unstructured.Unstructured{Object: recorded.Object})
		// The manifest may omit the namespace, or name one although the kind is cluster-scoped. In both cases, the
		// namespaces are not compared.
		if own.Namespace == "" || id.Namespace == "" {
			own.Namespace = id.Namespace
		}
		return recorded.Event == event && own == id
	})
}
