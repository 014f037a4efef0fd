package desired

import (
	"errors"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// orderViolations returns an error for each annotated order that cannot work. An object
// cannot be applied before its Namespace, CRD or APIService, nor be deleted after it. These three are cascade
// roots: deleting one takes other objects along.
func orderViolations(wants []*component.Want, prefix string) []error {
	var problems []error
	cascadeRoots := map[string]*component.Want{}
	for _, want := range wants {
		if root := cascadeRootKey(want); root != "" {
			cascadeRoots[root] = want
			if want.Policies.PurgeOrder != nil {
				// A purge order deletes an object in the course of the apply, and would take the others along.
				problems = append(problems, orderError(want,
					"a Namespace, CustomResourceDefinition or APIService cannot have a purge-order",
					"Remove the annotation "+prefix+"/purge-order."))
			}
		}
	}

	for _, want := range wants {
		// These are the keys that [cascadeRootKey] gives the object's Namespace, CRD and APIService.
		for _, key := range []string{
			"ns/" + want.ID.Namespace,
			"type/" + want.ID.GroupKind().String(),
			"types/" + want.Object.GroupVersionKind().GroupVersion().String(),
		} {
			root := cascadeRoots[key]
			if root == nil || root == want {
				continue // No other object of the component is that root.
			}

			if want.Policies.ApplyOrder < root.Policies.ApplyOrder {
				problems = append(problems, orderError(want,
					fmt.Sprintf("its apply-order %d is lower than that of %s (%d), which must exist first",
						want.Policies.ApplyOrder, root.ID, root.Policies.ApplyOrder),
					adviseAnnotation(prefix+"/apply-order", root.Policies.ApplyOrder)))
			}
			if want.Policies.DeleteOrder > root.Policies.DeleteOrder {
				problems = append(problems, orderError(want,
					fmt.Sprintf("its delete-order %d is higher than that of %s (%d), whose deletion would also delete it",
						want.Policies.DeleteOrder, root.ID, root.Policies.DeleteOrder),
					adviseAnnotation(prefix+"/delete-order", root.Policies.DeleteOrder)))
			}
		}
	}
	return problems
}

// cascadeRootKey identifies a cascade root, which other objects need in order to exist: a Namespace, the type of a
// CRD, or the types of an APIService. It is empty for other objects.
func cascadeRootKey(want *component.Want) string {
	switch want.ID.GroupKind() {
	case object.NamespaceKind:
		return "ns/" + want.ID.Name
	case crd.Kind:
		return "type/" + crd.DefinedKind(want.Object).String()
	case object.APIServiceKind:
		return "types/" + servedByAPIService(want.Object).String()
	}
	return ""
}

func orderError(want *component.Want, text, advice string) error {
	return &fault.ObjectError{
		ID:     want.ID,
		Origin: want.Origin,
		Title:  "Invalid order",
		Err:    errors.New(text),
		Advice: advice,
	}
}

func adviseAnnotation(name string, order int) string {
	return fmt.Sprintf("Give it the annotation %s: \"%d\".", name, order)
}
