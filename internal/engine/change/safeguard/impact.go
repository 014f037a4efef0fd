package safeguard

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Forecast is what a plan says about the objects of others that its deletions affect.
type Forecast struct {
	// Content has the objects in each deleted Namespace and CRD.
	Content map[object.ID]Content
	// Stranded are the custom resources that may lose their operator.
	Stranded []Stranded
}

// Content lists the objects in a Namespace or a CRD that are not derived.
type Content struct {
	// Obstacles block the deletion, unless the run removes them first.
	Obstacles []string
	// Deferred block it, unless a finalizer removes them.
	Deferred []string
	// Named are deleted with the Namespace or the CRD.
	Named []Taken
}

// Taken is an object of others that a deletion takes along.
type Taken struct {
	// Data has a UID only for a PVC, because controllers recreate their other objects at any time.
	loss.Data
	// Name is the name within the Namespace or the CRD.
	Name string
	// Writers are the field managers.
	Writers []string
	// Owner is the kind and name of its controller; empty if it has none.
	Owner string
}

// Named returns the objects that the plan approves by naming them.
func (f Forecast) Named() (all loss.Named) {
	for _, content := range f.Content {
		for _, taken := range content.Named {
			all = append(all, taken.Data)
		}
	}
	slices.SortFunc(all, func(a, b loss.Data) int { return a.ID.Compare(b.ID) })
	return all
}

// Foresee is [Safeguard.Check] for a plan. It returns the obstacles of Namespaces and CRDs instead of an error,
// because the run may remove them first. The run cannot remove objects that the component keeps or still has.
func (g Safeguard) Foresee(ctx context.Context, removals []*record.Removal, changes []*decide.Change) (Forecast, error) {
	if g.off {
		return Forecast{}, g.checkKept(ctx, removals)
	}
	verdicts, err := g.survey(ctx, deletedHosts(removals), nil)
	if err != nil {
		return Forecast{}, err
	}
	own := keptBy(removals)
	for _, change := range changes {
		for _, in := range crd.HostsOf(change.ID) {
			if !change.IsOthers() {
				own[in] = append(own[in], change.Key)
			}
		}
	}
	if slices.ContainsFunc(verdicts, func(v verdict) bool { return len(v.with[blocks]) > 0 && (len(own[v.id]) > 0 || v.isAPIService()) }) {
		return Forecast{}, g.refuse(ctx, verdicts)
	}
	// Recreations and purges have their own checks, which report obstacles and errors.
	g.impatient, g.last = true, true
	emptied, _ := g.survey(ctx, hostsAmong(changes, func(c *decide.Change) bool { return isRecreated(c) || c.Policies.PurgeOrder != nil }), nil)
	for _, v := range emptied {
		delete(v.with, blocks)
	}
	return Forecast{Content: contentOf(append(verdicts, emptied...)), Stranded: g.stranded(ctx, removals, changes)}, nil
}

// ForeseeDeletion is [Safeguard.CheckAll] for a plan, as far as the cluster answers. It never fails: the deletion
// checks again, reports the errors, and refuses what the plan could not name.
func (g Safeguard) ForeseeDeletion(ctx context.Context, removals []*record.Removal) Forecast {
	if g.off || g.access.Cluster == nil {
		return Forecast{}
	}
	g.impatient = true
	g.Expect(removals)
	verdicts, _ := g.survey(ctx, slices.DeleteFunc(deletedHosts(removals), host.isAPIService), nil)
	return Forecast{Content: contentOf(verdicts), Stranded: g.stranded(ctx, removals, nil)}
}

func contentOf(verdicts []verdict) map[object.ID]Content {
	all := map[object.ID]Content{}
	for _, v := range verdicts {
		content := Content{Obstacles: v.names(v.with[blocks]), Deferred: v.names(v.with[deferred])}
		for _, o := range v.with[named] {
			taken := Taken{Data: loss.Data{ID: o.id}, Name: v.nameOf(o), Writers: o.writers}
			if o.id.GroupKind() == object.ClaimKind {
				taken.UID = o.UID
			}
			if ref := metav1.GetControllerOfNoCopy(o); ref != nil {
				taken.Owner = ref.Kind + "/" + ref.Name
			}
			content.Named = append(content.Named, taken)
		}
		slices.SortFunc(content.Named, func(a, b Taken) int { return a.ID.Compare(b.ID) })
		all[v.id] = content
	}
	return all
}
