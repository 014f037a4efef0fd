package fault

import (
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ScaleCommand returns the command that starts a workload at zero replicas.
func ScaleCommand(id object.ID, replicas string) string {
	kind := strings.ToLower(object.ShortKind(id.GroupKind()))
	return fmt.Sprintf("kubectl scale %s/%s -n %s --replicas=%s", kind, id.Name, id.Namespace, replicas)
}
