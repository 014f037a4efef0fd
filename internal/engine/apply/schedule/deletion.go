package schedule

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
)

// The steps of a deletion.
const (
	// RunHooks runs the hooks of an event.
	RunHooks Kind = "run hooks"
	// DeleteExcept deletes the remaining objects of the inventory, including those of hooks, but not [Step.IDs].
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

	// An earlier destroy may have been interrupted during the post-delete hooks. The other objects are gone then,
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
