package fault

import (
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ScaleCommand returns the command that starts a workload at zero replicas.
func ScaleCommand(id object.ID, replicas string) string {
	return fmt.Sprintf("kubectl scale %s/%s -n %s --replicas=%s", strings.ToLower(object.ShortKind(id.GroupKind())), id.Name, id.Namespace, replicas)
}
