package inputs

import (
	"context"
	"errors"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Lookup returns the template function lookup for the cluster of the component; nil without a
// cluster.
func Lookup(ctx context.Context, s *session.Access) render.LookupFunc {
	if s.Cluster == nil {
		return nil
	}
	return func(apiVersion, kind, namespace, name string) (map[string]any, error) {
		return lookupObject(ctx, s, apiVersion, kind, namespace, name)
	}
}

// lookupObject reads an object, or a list if name is empty. The result is nil if the object does
// not exist or its kind is not served, because another resource of the run may create it.
func lookupObject(ctx context.Context, s *session.Access, apiVersion, kind, namespace, name string) (map[string]any, error) {
	served, err := s.Cluster.Catalog.TypeFor(ctx, schema.FromAPIVersionAndKind(apiVersion, kind))
	var notServed *cluster.NotServedError
	if errors.As(err, &notServed) {
		return nil, nil
	}
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	if name == "" {
		return lookupList(ctx, s, served, namespace)
	}
	live, err := s.Get(ctx, served, object.ID{Group: served.GVK.Group, Kind: kind, Namespace: namespace, Name: name})
	if err != nil || live == nil {
		return nil, err
	}
	noteLookedUp(s, live)
	return live.Object, nil
}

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
	return map[string]any{"apiVersion": served.GVK.GroupVersion().String(), "kind": served.GVK.Kind + "List", "items": items}, nil
}

// noteLookedUp keeps the data of a Secret out of all messages. Charts look up their own Secrets to keep a
// password, and that does not turn the words beside it into secret inputs.
func noteLookedUp(s *session.Access, live *unstructured.Unstructured) {
	if s.Marks().OwnerOf(live).Hash == "" {
		s.Secrets.AddChoices(object.SecretData(live))
	} else {
		s.Secrets.AddChoices(object.SecretsIn(live, []string{live.GetNamespace(), live.GetName()}))
	}
}

// LocalLookup returns the function for lookups in the main cluster; nil if that is the cluster of
// the component.
func (r *Reader) LocalLookup(ctx context.Context) render.LookupFunc {
	if r.Main == nil {
		return nil
	}
	return Lookup(ctx, r.Main)
}

// LookupWithKubeconfig returns the function for lookups in other clusters, for which templates
// provide a kubeconfig. It keeps the connections.
func (r *Reader) LookupWithKubeconfig(ctx context.Context) func(kubeconfig, apiVersion, kind, namespace, name string) (map[string]any, error) {
	return func(kubeconfig, apiVersion, kind, namespace, name string) (map[string]any, error) {
		other, err := r.others.LoadOrMake(kubeconfig, func() (other *session.Access, err error) {
			other = session.New(r.Access.Options)
			other.Cluster, err = cluster.FromKubeconfig(kubeconfig, r.Access.Options.FieldManager)
			return other, err
		})
		if err != nil {
			return nil, err
		}
		return lookupObject(ctx, other, apiVersion, kind, namespace, name)
	}
}

// WatchLookups notes whether templates look up objects in the cluster of the component.
func WatchLookups(input *render.Input) *atomic.Bool {
	asked := &atomic.Bool{}
	look := input.Lookup
	input.Lookup = func(apiVersion, kind, namespace, name string) (map[string]any, error) {
		asked.Store(true)
		if look == nil {
			return nil, nil
		}
		return look(apiVersion, kind, namespace, name)
	}
	if input.LocalLookup == nil {
		input.LocalLookup = input.Lookup
	}
	return asked
}

// ExplainAbsent replaces errors of templates that need a missing object with a
// [*fault.MissingInputError], if another resource of the run may create the object.
func ExplainAbsent(ctx context.Context, s *session.Access, err error) error {
	problems := object.Problems(err)
	for i, problem := range problems {
		var absent *render.AbsentError
		switch {
		case !errors.As(problem, &absent):
		case s.Cluster == nil:
			problems[i] = &fault.MissingInputError{
				Field: component.SourceInput, What: problem.Error() + ". Templates can only look up objects when the cluster is known.",
			}
		case mayBeBrought(ctx, s, schema.FromAPIVersionAndKind(absent.APIVersion, absent.Kind)):
			problems[i] = &fault.MissingInputError{
				Field: component.SourceInput, Absent: absent.Kind + " that a template looks up",
				What: problem.Error() + ". Create it, or add the resource that creates it to depends_on.",
			}
		}
	}
	return errors.Join(problems...)
}

// mayBeBrought reports whether another resource of the run may create objects of a kind. This is
// impossible for a kind of Kubernetes itself that the cluster does not serve.
func mayBeBrought(ctx context.Context, s *session.Access, gvk schema.GroupVersionKind) bool {
	_, err := s.Cluster.Catalog.TypeFor(ctx, gvk)
	if err == nil || cluster.ReasonOf(err) != cluster.NotServed {
		return true
	}
	// Discover the types again next time, because the kind may have been added.
	s.Cluster.Catalog.ForgetTypes(ctx)
	return !object.IsBuiltin(gvk.Group)
}
