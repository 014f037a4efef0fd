package check

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// trialNamespace is the namespace in which objects are tried if their own one does not exist yet.
// Every cluster has it, and nobody can delete it.
const trialNamespace = corev1.NamespaceDefault

// MissingNamespaces returns the namespaces of new objects that do not exist. The API server would
// refuse each object in such a namespace without validating it, and only after a wait of 50 ms
// (NamespaceLifecycle admission).
func MissingNamespaces(ctx context.Context, s *session.Access, changes []*decide.Change) (sets.Set[string], error) {
	names := sets.New[string]()
	for _, change := range changes {
		if change.Live == nil && change.ID.Namespace != "" {
			names.Insert(change.ID.Namespace)
		}
	}

	absent, err := parallel.Map(ctx, s.Options.Workers, names.UnsortedList(),
		func(ctx context.Context, name string) ([]string, error) {
			live, err := s.Get(ctx, cluster.NamespaceType, object.ID{Kind: "Namespace", Name: name})
			// Without the right to read namespaces, assume that it exists: the dry-run of the first
			// object in it will tell.
			if cluster.ReasonOf(err) == cluster.Forbidden || live != nil {
				return nil, nil
			}
			return []string{name}, err
		})
	return sets.New(slices.Concat(absent...)...), err
}

// tryInOtherNamespace lets the API server try to create an object in [trialNamespace], because its own namespace
// does not exist yet. There, the server would validate nothing, and delay each request by 50 ms. Only problems of
// the object itself count (422, but not 403 or 409): rights, policies and neighbours differ between namespaces.
func (t dryRunner) tryInOtherNamespace(ctx context.Context, change *decide.Change) error {
	if !t.bringsNamespace(change.ID.Namespace) {
		// The apply does not create the namespace, so the plan warns. The object is validated all the same.
		change.AtPlan.Unchecked.Reason = namespaceMissing(change.ID.Namespace)
	}

	key := t.cacheKey(change, trialNamespace)
	if t.cache.Knows(key) || t.awaitsOwnType(ctx, change) {
		return nil
	}

	obj := t.access.OwnerLabels().Put(change.Want, t.base.Owner)
	obj.SetNamespace(trialNamespace)
	_, err := send.Create(ctx, t.access, change, obj, cluster.DryRun)
	switch reason := cluster.ReasonOf(err); {
	case err == nil, reason == cluster.Conflict:
		// A conflict only means that the name is taken in trialNamespace.
		t.cache.Add(key)
	case t.isRefusedByOldCRD(change, err):
		// The run changes the CRD, so this invalid object only gets a warning, unlike those of the next case.
		t.deferToNewCRD(change, err)
	case reason == cluster.Invalid, reason == cluster.TooLarge:
		return rejectionElsewhere(t.access, change, err)
	case reason == cluster.Unreachable, reason == cluster.Unauthorized:
		return t.access.ConnectionError(err)
	}
	return nil
}

// awaitsOwnType reports whether only the component itself defines the kind of an object, so that the API server
// cannot validate it yet.
func (t dryRunner) awaitsOwnType(ctx context.Context, change *decide.Change) bool {
	// Managed means that the component contains the CRD or APIService of the kind.
	if !change.Managed {
		return false
	}
	_, err := t.access.Cluster.Catalog.TypeFor(ctx, change.Type.GVK)
	return cluster.ReasonOf(err) == cluster.NotServed
}

// rejectionElsewhere returns the error of an object that the API server rejects in
// [trialNamespace], in the words that it would use in the object's own namespace.
func rejectionElsewhere(s *session.Access, change *decide.Change, err error) error {
	text := strings.ReplaceAll(
		s.ServerText(change.ID, err),
		"("+trialNamespace+"/"+change.ID.Name,
		"("+change.ID.Namespace+"/"+change.ID.Name,
	)
	return send.RejectionWith(s, change, &fault.ServerError{Text: text, Cause: err})
}
