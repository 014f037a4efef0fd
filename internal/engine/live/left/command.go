package left

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Command returns a kubectl command that lists objects by a selector. It has the kinds of the given objects, and their
// namespace if they have only one. So it needs no more permissions than these objects do.
func Command(selector string, ids []object.ID) string {
	var kinds, namespaces []string
	for _, id := range ids {
		kinds = append(kinds, strings.ToLower(id.GroupKind().String()))
		if id.Namespace != "" {
			namespaces = append(namespaces, id.Namespace)
		}
	}
	slices.Sort(kinds)
	slices.Sort(namespaces)

	command := "kubectl get " + strings.Join(slices.Compact(kinds), ",")
	switch namespaces = slices.Compact(namespaces); {
	case len(namespaces) == 1:
		command += " -n " + namespaces[0]
	case len(namespaces) > 1:
		command += " -A"
	}
	return command + " -l " + selector
}

// FinalizerAdvice says how to delete a custom resource whose operator may be gone. It is empty for other objects.
func (o Object) FinalizerAdvice() string {
	if !loss.IsCustom(o.ID.GroupKind()) || !object.HasControllerFinalizer(o.Metadata) {
		return ""
	}
	return "Only an operator can finish the deletion of " + o.ID.String() + ". " +
		"If the operator is gone, first remove the finalizers, which skips its cleanup:" + fault.RemoveFinalizersCommand(o.ID)
}

// Advice returns the end of a warning about objects that get the label; nil if there are none.
func Advice(selector string, ids []object.ID) []string {
	if len(ids) == 0 {
		return nil
	}
	return []string{" What no workload uses gets a label. To find it later, run:\n  " + Command(selector, ids)}
}
