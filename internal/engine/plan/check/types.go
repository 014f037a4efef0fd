package check

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// checkVerbs refuses an object of a kind that the API server cannot create, update or delete.
func checkVerbs(ctx context.Context, s *session.Access, change *decide.Change) error {
	if change.Managed {
		// The component itself provides the kind, which the cluster may not serve yet.
		return nil
	}

	missing, err := s.Cluster.Catalog.MissingVerbs(ctx, change.Type)
	if err != nil {
		return s.ConnectionError(err)
	}
	if len(missing) == 0 {
		return nil
	}

	return &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  "Kind cannot be managed",
		Err:    fmt.Errorf("the API server does not support the verbs %s for this kind", strings.Join(missing, ", ")),
		Advice: "Remove the object from the manifests. A post-build patch with $patch: delete removes it from a chart.",
	}
}

// checkUnserved decides about an object of a kind that the cluster does not serve. Another component of the run
// may provide the kind, unless it belongs to a built-in group. An object of component-operator would wait for a
// controller that nobody has planned. So it is an error, unless a component of the run or api_versions has its
// kind.
func checkUnserved(
	peers *session.Peers, c component.Component, change *decide.Change, notServed *cluster.NotServedError,
) error {
	if change.Managed {
		// The component itself provides the kind, as with a CRD beside its custom resources.
		change.CreateUnserved()
		return nil
	}

	if object.IsBuiltin(change.ID.Group) {
		return &fault.ObjectError{
			ID:     change.ID,
			Origin: change.Origin,
			Title:  "Unknown kind",
			Err:    notServed,
			Advice: "Use an apiVersion that kubectl api-resources lists, or a version of the chart that does. " +
				fault.TargetFirst,
		}
	}

	change.CreateUnserved()
	change.AtPlan.Unchecked.Reason = notServed.Error()
	change.AtPlan.Unchecked.Unserved = true
	// Whoever provides the kind may also create the object.
	change.AtPlan.Takeover.CreateOrAdopt = true
	return requireOperator(peers, c, change, notServed)
}

// noteCRDChanges remembers the types that the run changes. Their instances, in this component and in
// those planned later, cannot be tried yet.
func noteCRDChanges(peers *session.Peers, changes []*decide.Change) {
	for _, change := range changes {
		// Only the owner's whole manifest says what a CRD becomes.
		if change.ID.GroupKind() != crd.Kind || change.SharedWith() != "" || change.IsPatch() {
			continue
		}
		written := change.Action() == decide.Create || change.Action() == decide.Update || change.Action() == decide.Adopt
		if written && !keepsType(change) {
			peers.ChangingTypes.Store(crd.DefinedKind(change.Object), change.Object)
		} else {
			// An earlier plan of this process may have noted a change that is no longer due.
			peers.ChangingTypes.Delete(crd.DefinedKind(change.Object))
		}
	}
}

// requireOperator returns the error of an object of component-operator in a cluster without it. It
// returns nil if something else in the run is known to provide the types.
func requireOperator(
	peers *session.Peers, c component.Component, change *decide.Change, notServed *cluster.NotServedError,
) error {
	// Either a component of the run installs the CRD, or the user promises it in api_versions.
	_, comes := peers.ChangingTypes.Load(change.ID.GroupKind())
	promised := slices.ContainsFunc(c.APIVersions, func(version string) bool {
		return strings.HasPrefix(version, blueprint.OperatorGroup+"/")
	})
	if change.ID.Group != blueprint.OperatorGroup || comes || promised {
		return nil
	}

	return &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  blueprint.OperatorMissing,
		Err:    notServed,
		Advice: "This object has no effect without component-operator (https://github.com/SAP/component-operator). " +
			"Install component-operator first. If another resource in this run installs it, " +
			"add that resource to depends_on, and set api_versions = [\"" + blueprint.OperatorVersion.String() +
			"\"]. To do without component-operator, replace the object with a component resource.",
	}
}

// MergeNotServed merges the errors about objects of the same kind if the cluster does not serve
// that kind.
func MergeNotServed(problems []error) []error {
	type problemOfKind struct {
		title string
		gvk   schema.GroupVersionKind
	}

	first := map[problemOfKind]*fault.ObjectError{}
	return slices.DeleteFunc(problems, func(problem error) bool {
		var notServed *cluster.NotServedError
		var objectErr *fault.ObjectError
		if !errors.As(problem, &notServed) || !errors.As(problem, &objectErr) {
			return false
		}

		kind := problemOfKind{objectErr.Title, notServed.GVK}
		// The first error about a kind stays, and names the objects of the later ones.
		if first[kind] == nil {
			first[kind] = objectErr
			return false
		}

		first[kind].Others = append(first[kind].Others, objectErr.ID.String())
		return true
	})
}

// keepsType reports whether a CRD is held back, or adopted with the versions and schemas that it has.
func keepsType(change *decide.Change) bool {
	adopted := change.Action() == decide.Adopt && changesCRDInPlace(change)
	adoptedAsItIs := adopted && reflect.DeepEqual(crd.Versions(change.Live), crd.Versions(change.Object))
	return change.IsHeldBack() || adoptedAsItIs
}
