package check

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// checkLimit is how long the check of a custom object may take. Admission webhooks have 30 seconds.
const checkLimit = 45 * time.Second

// ifReadable checks an object, or leaves that to the apply if its type cannot be read now.
func (x objectChecker) ifReadable(
	ctx context.Context, change *decide.Change, check func(context.Context, *decide.Change) ([]notice.Notice, error),
) (notices []notice.Notice, _ error) {
	err := x.unreadable[change.ID.GroupKind()]
	if err == nil {
		err = observe.WithTimeLimit(ctx, x.access, change.Object.GroupVersionKind(), checkLimit,
			func(ctx context.Context) (err error) {
				notices, err = check(ctx, change)
				return err
			})
	}

	if !observe.IsUnreadable(change.ID.GroupKind(), err) {
		return notices, err
	}

	// The apply reads the object, and decides again. Until then, the plan goes by the record.
	change.DecideFromRecord()
	change.AtPlan.Unchecked.Reason = "its kind cannot be read now: " + x.access.ServerText(change.ID, err)
	return nil, nil
}

// resolveTypes returns the objects of a component with their API types, and those whose kinds the cluster lacks. It
// also returns the kinds whose aggregated API server does not answer. Their objects get no type, and keep their
// recorded scope.
func resolveTypes(
	ctx context.Context, s *session.Access, p preview.Preview,
) ([]*component.Want, map[object.ID]*cluster.NotServedError, observe.Unreadable, error) {
	undiscovered := undiscoveredKinds(ctx, s, p.Desired.Rendered.Wants)
	isUndiscovered := func(want *component.Want) bool { return undiscovered[want.ID.GroupKind()] != nil }
	discovered := slices.DeleteFunc(slices.Clone(p.Desired.Rendered.Wants), isUndiscovered)
	wants, unserved, err := observe.Resolve(ctx, s, p.Component, discovered)
	if err != nil {
		return nil, nil, nil, err
	}

	for i, want := range p.Desired.Rendered.Wants {
		if !isUndiscovered(want) {
			continue
		}
		items := p.Baseline.Inventory()
		if at := slices.IndexFunc(items, func(item record.Item) bool { return item.Key == want.Key }); at >= 0 {
			want = observe.WithType(want, object.Type{Namespaced: items[at].ID.Namespace != ""}, items[at].ID.Namespace)
		}

		// Put it back at its place in the manifests.
		wants = slices.Insert(wants, i, want)
	}
	return wants, unserved, undiscovered, nil
}

// undiscoveredKinds returns the kinds of objects whose aggregated API server does not answer.
func undiscoveredKinds(ctx context.Context, s *session.Access, wants []*component.Want) observe.Unreadable {
	undiscovered := observe.Unreadable{}
	asked := map[schema.GroupVersionKind]bool{}
	for _, want := range wants {
		gvk := want.Object.GroupVersionKind()
		// An object already has its type if the component contains its CRD. No aggregated API server serves a built-in
		// group.
		hasType := want.Type.Resource.Resource != ""
		if asked[gvk] || hasType || object.IsBuiltin(gvk.Group) {
			continue
		}
		asked[gvk] = true
		if _, err := s.Cluster.Catalog.TypeFor(ctx, gvk); cluster.IsUnreadable(err) {
			undiscovered[gvk.GroupKind()] = err
		}
	}
	return undiscovered
}

// readExternal reads an object that the component only waits for. If that is not possible, whyUnreadable says why, and
// the apply tries again.
func readExternal(
	ctx context.Context, s *session.Access, served object.Type, id object.ID,
) (live *unstructured.Unstructured, whyUnreadable string, err error) {
	err = observe.ReadWithTimeout(ctx, s, served.GVK, func(ctx context.Context) error {
		live, err = s.Get(ctx, served, id)
		return err
	})

	switch {
	case cluster.ReasonOf(err) == cluster.Forbidden:
		return nil, "no permission to read it", nil
	case observe.IsUnreadable(id.GroupKind(), err):
		return nil, "its kind cannot be read now", nil
	}
	return live, "", err
}
