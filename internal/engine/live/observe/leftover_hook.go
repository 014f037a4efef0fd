package observe

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
)

// IsLeftoverHook reports whether a hook finds a finished Job or Pod in its place that Helm has left behind, such as
// after a rollback or an uninstallation. Helm deletes such an object before it runs the hook again.
func IsLeftoverHook(want *component.Want, live *unstructured.Unstructured, ownership component.Ownership) bool {
	if want.Hook == nil || !want.IsTask() || ownership != component.Unowned {
		return false
	}

	state := status.Of(live, status.Hints{RunsOnce: true}).State
	finished := state == status.Ready || state == status.Failed
	// An object with an owner reference is still somebody's, even if it has the annotation of a hook.
	return finished && release.IsHook(live) && len(live.GetOwnerReferences()) == 0
}
