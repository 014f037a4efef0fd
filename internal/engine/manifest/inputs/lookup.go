package inputs

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

var errOtherCluster = errors.New("templates cannot read other clusters, because a lookup can send data to any server. " +
	"If you trust the source, set allow_kubeconfig_lookups = true")

// Lookups returns the function that sends each query of a component's templates to its cluster. own reads
// the cluster of the component, and can be nil.
func (r *Reader) Lookups(ctx context.Context, c component.Component, own lookup.Func) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		// A template can ask the component's cluster, the provider's main cluster, or one for which it passes a
		// kubeconfig. Only the last needs the user's consent, so that case comes after the other two.
		switch target := r.ClusterOf(q); {
		case target == lookup.Own:
			return own.Ask(q)
		case target == lookup.Main:
			return lookupObject(ctx, r.Main, q)
		case !c.AllowKubeconfigLookups:
			return nil, errOtherCluster
		}

		other, err := r.connect(q.Kubeconfig)
		if err != nil {
			return nil, err
		}
		return lookupObject(ctx, other, q)
	}
}

// HasSeparateMain reports whether localLookup reads another cluster than that of the component.
func (r *Reader) HasSeparateMain() bool { return r.Main != nil && r.Main.Cluster != nil }

// ClusterOf returns the cluster that answers a query. That is the component's own one also for localLookup, unless
// the provider's main cluster is a separate one.
func (r *Reader) ClusterOf(q lookup.Query) lookup.Cluster {
	if q.Cluster == lookup.Main && !r.HasSeparateMain() {
		return lookup.Own
	}
	return q.Cluster
}

// Lookup returns a function that answers all queries from one cluster; nil without a cluster.
func Lookup(ctx context.Context, s *session.Access) lookup.Func {
	if s.Cluster == nil {
		return nil
	}
	return func(q lookup.Query) (map[string]any, error) { return lookupObject(ctx, s, q) }
}

// lookupObject reads an object or a list. The result is nil if the object does
// not exist or its kind is not served, because another resource of the run may create it.
func lookupObject(ctx context.Context, s *session.Access, q lookup.Query) (map[string]any, error) {
	served, err := s.Cluster.Catalog.TypeFor(ctx, schema.FromAPIVersionAndKind(q.APIVersion, q.Kind))
	if _, ok := errors.AsType[*cluster.NotServedError](err); ok {
		return nil, nil
	}
	if err != nil {
		return nil, s.ConnectionError(err)
	}

	// As in Helm, an empty name asks for a list.
	if q.Name == "" {
		return lookupList(ctx, s, served, q.Namespace)
	}
	id := object.ID{Group: served.GVK.Group, Kind: q.Kind, Namespace: q.Namespace, Name: q.Name}
	live, err := s.Get(ctx, served, id)
	if err != nil || live == nil {
		return nil, err
	}
	noteLookedUp(s, live)
	return live.Object, nil
}

// lookupList returns the objects of a type as a List, in the form that Helm's lookup has.
func lookupList(ctx context.Context, s *session.Access, served object.Type, namespace string) (map[string]any, error) {
	list, err := s.Cluster.List(ctx, served, namespace, "")
	if err != nil {
		return nil, s.ConnectionError(err)
	}

	items := make([]any, len(list))
	for i := range list {
		noteLookedUp(s, &list[i])
		items[i] = list[i].Object
	}
	return map[string]any{
		"apiVersion": served.GVK.GroupVersion().String(),
		"kind":       served.GVK.Kind + "List",
		"items":      items,
	}, nil
}

// noteLookedUp keeps the data of a looked-up Secret out of all messages. It does nothing for other kinds.
func noteLookedUp(s *session.Access, live *unstructured.Unstructured) {
	if s.OwnerLabels().OwnerOf(live).Hash == "" {
		// No component owns the Secret, so any of its values may be secret.
		s.Secrets.AddChoices(object.SecretData(live))
	} else {
		// Charts look up their own Secrets to keep a password. That does not make the user name beside it a secret,
		// so only what looks like one counts.
		s.Secrets.AddChoices(object.SecretsIn(live, []string{live.GetNamespace(), live.GetName()}))
	}
}

// connect returns the connection for a kubeconfig from a template, and keeps it.
func (r *Reader) connect(kubeconfig string) (*session.Access, error) {
	return r.others.LoadOrMake(kubeconfig, func() (other *session.Access, err error) {
		other = session.New(r.Access.Options)
		other.Cluster, err = cluster.FromKubeconfig(kubeconfig, r.Access.Options.FieldManager)
		return other, err
	})
}

// ExplainAbsent replaces errors of templates that need a missing object with a
// [*fault.MissingInputError], if another resource of the run may create the object.
func ExplainAbsent(ctx context.Context, s *session.Access, err error) error {
	problems := object.Problems(err)
	for i, problem := range problems {
		var absent *lookup.AbsentError
		switch {
		case !errors.As(problem, &absent):
			// Any other error stays as it is.
		case s.Cluster == nil:
			// This comes before the next case, which asks the cluster.
			problems[i] = &fault.MissingInputError{
				Field: component.SourceInput,
				What:  problem.Error() + ". Templates can only look up objects when the cluster is known.",
			}
		case mayBeCreatedInRun(ctx, s, schema.FromAPIVersionAndKind(absent.APIVersion, absent.Kind)):
			problems[i] = &fault.MissingInputError{
				Field: component.SourceInput,
				// With Absent, an apply waits for the object.
				Absent: absent.Kind + " that a template looks up",
				What:   problem.Error() + ". Create it, or add the resource that creates it to depends_on.",
			}
		}
	}
	return errors.Join(problems...)
}

// mayBeCreatedInRun reports whether another resource of the run may create objects of a kind. This is
// impossible for a kind of Kubernetes itself that the cluster does not serve.
func mayBeCreatedInRun(ctx context.Context, s *session.Access, gvk schema.GroupVersionKind) bool {
	_, err := s.Cluster.Catalog.TypeFor(ctx, gvk)
	if err == nil || cluster.ReasonOf(err) != cluster.NotServed {
		return true // The kind is served, or nothing is known to the contrary.
	}

	// Discover the types again next time, because the kind may have been added.
	s.Cluster.Catalog.ForgetTypes(ctx)
	return !object.IsBuiltin(gvk.Group)
}
