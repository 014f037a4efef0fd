package send

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// RepeatPatch returns the patch block that makes a Job run with each change of its component. It needs both
// policies: an update alone does not run a Job that still exists.
func RepeatPatch(change *decide.Change, prefix string) string {
	add := func(name, value string) string {
		return fmt.Sprintf(`{ op = "add", path = %s, value = %s },`,
			quoted("/metadata/annotations/"+jsonvalue.Escape(prefix+"/"+name)), quoted(value))
	}
	return patchBlock(change, "[", []string{
		add("reconcile-policy", "on-object-or-component-change"),
		add("update-policy", "recreate"),
	}, "]")
}
