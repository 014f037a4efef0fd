package safeguard

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Safeguard refuses to delete a type or a Namespace if that would also delete objects of others, or
// objects that the component keeps (CONTRACT.md, "Safeguards"). A Namespace may contain claims that the
// context of a check approves one by one.
type Safeguard struct {
	access    *session.Access
	moves     *moves.Tracker
	owner     component.Owner
	component component.Component
	// title is the title of the error.
	title string
	// deleted are the objects that the component deletes. All other objects in a type or Namespace
	// are foreign, even if they look like those of the component.
	deleted map[object.ID]bool
	// types are the additional managed types, which are deleted with the component.
	types []component.TypePattern
	// off reports whether the user has set skip_safeguards.
	off bool
	// begun reports whether objects of the component may already be deleted.
	begun bool
	// resumed reports whether an earlier run has begun the deletion.
	resumed bool
}

// UnderWay returns the safeguard for checks after the first deletion.
func (g Safeguard) UnderWay() Safeguard {
	g.begun = true
	return g
}

// NewDeletionSafeguard returns the safeguard for the deletion of a whole component.
func NewDeletionSafeguard(s *session.Access, peers *session.Peers, owner component.Owner, c component.Component, rec *record.Record) Safeguard {
	return Safeguard{access: s, moves: peers.Moves, owner: owner, component: c, title: fmt.Sprintf("Component %s cannot be deleted yet", c),
		deleted: map[object.ID]bool{},
		types:   component.ParseTypePatterns(rec.ManagedTypes), off: c.SkipSafeguards, resumed: rec.Phase == record.Deleting}
}

// NewSafeguard returns the safeguard for objects that leave their component during an apply.
func NewSafeguard(s *session.Access, peers *session.Peers, owner component.Owner, c component.Component, removals []*record.Removal) Safeguard {
	g := Safeguard{access: s, moves: peers.Moves, owner: owner, component: c, deleted: map[object.ID]bool{}, off: c.SkipSafeguards,
		title: fmt.Sprintf("Objects of component %s cannot be removed yet", c)}
	g.Expect(removals)
	return g
}

// Expect adds objects that the component deletes.
func (g Safeguard) Expect(removals []*record.Removal) {
	for _, removal := range removals {
		if !g.Keeps(removal) {
			g.deleted[removal.Item.ID] = true
		}
	}
}

// CheckRecreated is [Safeguard.Check] for objects that are deleted and recreated. A type or a
// Namespace loses its content that way, too.
func (g Safeguard) CheckRecreated(ctx context.Context, changes []*decide.Change) error {
	var recreated []*record.Removal
	for _, change := range changes {
		if change.Action == decide.Recreate && change.Live != nil && change.Live.GetDeletionTimestamp() == nil {
			recreated = append(recreated, &record.Removal{Item: record.ItemOf(change.Want)})
		}
	}
	return g.Check(ctx, recreated)
}

// Keeps reports whether an object that leaves its component stays in the cluster.
func (g Safeguard) Keeps(removal *record.Removal) bool {
	return removal.Orphan || g.moves.Gainer(moves.ObjectOf(g.owner, removal.Item.ID), g.owner.ID) != ""
}

// Check returns an error if the removals would also delete other objects. Call it before the first
// deletion, and again right before the deletion of a type or Namespace.
func (g Safeguard) Check(ctx context.Context, removals []*record.Removal) error {
	if g.off {
		return g.checkKept(ctx, removals)
	}
	obstacles, err := g.obstacles(ctx, removals)
	if err != nil {
		return err
	}
	return g.refusal(obstacles.lines(removals))
}

// Obstacles are the objects that are in the way of a deletion, by their Namespace, CRD or APIService.
type Obstacles map[object.ID][]string

// lines returns a line about each of the removals that is blocked.
func (o Obstacles) lines(removals []*record.Removal) (lines []string) {
	for _, removal := range removals {
		lines = append(lines, inUseLine(removal.Item.ID.String(), contentOf(removal.Item.ID), o[removal.Item.ID])...)
	}
	return lines
}

// Foresee is [Safeguard.Check] for a plan. It returns the obstacles of Namespaces and CRDs instead of an error,
// because the run may remove them first. The run cannot remove objects that the component keeps or still has.
func (g Safeguard) Foresee(ctx context.Context, removals []*record.Removal, changes []*decide.Change) (Obstacles, error) {
	if g.off {
		return nil, g.checkKept(ctx, removals)
	}
	obstacles, err := g.obstacles(ctx, removals)
	if err != nil {
		return nil, err
	}
	own := keptBy(removals)
	for _, change := range changes {
		for _, host := range crd.HostsOf(change.ID) {
			if !change.IsOthers() {
				own[host] = append(own[host], change.Key)
			}
		}
	}
	for host := range obstacles {
		if len(own[host]) > 0 || host.GroupKind() == object.APIServiceKind {
			return nil, g.refusal(obstacles.lines(removals))
		}
	}
	return obstacles, nil
}

// InTheWay returns what would now block the deletion of the Namespaces and CRDs among the removals. After an
// error, it returns what it has found.
func (g Safeguard) InTheWay(ctx context.Context, removals []*record.Removal) (Obstacles, error) {
	if g.off {
		return nil, nil
	}
	return g.obstacles(ctx, slices.DeleteFunc(slices.Clone(removals), func(r *record.Removal) bool {
		return r.Item.ID.GroupKind() == object.APIServiceKind
	}))
}

func (g Safeguard) obstacles(ctx context.Context, removals []*record.Removal) (Obstacles, error) {
	found := Obstacles{}
	var mu sync.Mutex
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(g.access.Options.Workers)
	for _, removal := range removals {
		if removal.Orphan {
			continue
		}
		group.Go(func() error {
			foreign, err := g.inUse(ctx, removal)
			mu.Lock()
			defer mu.Unlock()
			if len(foreign) > 0 {
				found[removal.Item.ID] = slices.Sorted(slices.Values(foreign))
			}
			return err
		})
	}
	err := group.Wait()
	return found, err
}

// checkKept refuses to delete a type or Namespace with an object that the component has to keep.
// This check cannot be turned off.
func (g Safeguard) checkKept(ctx context.Context, removals []*record.Removal) error {
	var existing []*record.Removal
	for _, removal := range removals {
		if removal.Orphan {
			live, err := observe.GetItem(ctx, g.access, &removal.Item)
			if err != nil {
				return err
			}
			if live == nil {
				continue
			}
		}
		existing = append(existing, removal)
	}
	return g.refusal(keptWithin(existing))
}

// keptWithin returns a line about each type or Namespace that is deleted, but contains objects that
// the component has to keep. It sends no request.
func keptWithin(removals []*record.Removal) []string {
	kept := keptBy(removals)
	var lines []string
	for _, removal := range removals {
		if !removal.Orphan {
			lines = append(lines, inUseLine(removal.Item.ID.String(), noun{"object to keep", "objects to keep"}, kept[removal.Item.ID])...)
		}
	}
	return lines
}

// keptBy returns the keys of the component's own objects that stay, by their Namespace and CRD.
func keptBy(removals []*record.Removal) map[object.ID][]string {
	kept := map[object.ID][]string{}
	for _, removal := range removals {
		if removal.Orphan && !removal.Item.Shared && !removal.Item.Done() {
			for _, host := range crd.HostsOf(removal.Item.ID) {
				kept[host] = append(kept[host], removal.Item.Key)
			}
		}
	}
	return kept
}

// KeptWithinWarning returns a warning if the provider will refuse to destroy a component, because of
// objects that it has to keep.
func KeptWithinWarning(component, prefix string, removals []*record.Removal) (fault.Warning, bool) {
	lines := keptWithin(removals)
	return fault.Warning{
		Title: fmt.Sprintf("Component %s cannot be destroyed yet", component),
		Lines: append(lines, " Deleting a namespace or CRD would also delete the objects to keep. "+keepAdvice(prefix)+
			" Until then, a destroy fails before it deletes anything."),
	}, len(lines) > 0
}

func keepAdvice(prefix string) string {
	return "To keep the namespace or CRD with its objects, annotate it with " + prefix + "/delete-policy: orphan, and apply. " +
		"Otherwise, delete these objects first, or move their data."
}

// CheckAll is [Safeguard.Check] for the deletion of a whole component, which also deletes the
// instances of its additional managed types.
func (g Safeguard) CheckAll(ctx context.Context, removals []*record.Removal) error {
	types, err := g.managedTypes(ctx)
	if err != nil {
		return err
	}
	// A custom resource that stays for its data is no reason to refuse: its successor takes it over.
	own := g
	own.deleted = maps.Clone(g.deleted)
	for _, removal := range removals {
		own.deleted[removal.Item.ID] = own.deleted[removal.Item.ID] || removal.Spared
	}
	var findings []string
	for _, served := range types {
		foreign, err := own.foreignOf(ctx, served)
		if err != nil {
			return err
		}
		findings = append(findings, inUseLine(object.ShortKind(served.GVK.GroupKind()), instances, foreign)...)
	}
	return errors.Join(g.refusal(findings), g.Check(ctx, removals))
}

// noun is a word in singular and plural.
type noun struct{ one, many string }

var instances = noun{"custom resource", "custom resources"}

// contentOf returns the word for the objects in a type or Namespace.
func contentOf(host object.ID) noun {
	if host.GroupKind() == object.NamespaceKind {
		return noun{"object in it", "objects in it"}
	}
	return instances
}

// inUse lists the foreign objects in a type or Namespace.
func (g Safeguard) inUse(ctx context.Context, removal *record.Removal) ([]string, error) {
	switch removal.Item.ID.GroupKind() {
	case crd.Kind:
		return g.foreignInstances(ctx, removal)
	case object.APIServiceKind:
		return g.foreignAggregated(ctx, removal)
	case object.NamespaceKind:
		return g.foreignContent(ctx, removal.Item.ID.Name)
	}
	return nil, nil
}

// inUseLine returns the line about a type or Namespace, or nothing if it has no foreign objects.
func inUseLine(host string, what noun, foreign []string) []string {
	if len(foreign) == 0 {
		return nil
	}
	slices.Sort(foreign)
	return []string{fmt.Sprintf("   %s    %s: %s", host, phrase.Counted(len(foreign), what.one, what.many), phrase.Listed(foreign))}
}

// refusal returns the error about findings, or nil if there are none.
func (g Safeguard) refusal(findings []string) error {
	if len(findings) == 0 {
		return nil
	}
	advice := keepAdvice(g.access.Options.AnnotationPrefix)
	if !g.off {
		advice += " To also delete objects that the component does not manage, apply skip_safeguards = true first."
	}
	return &fault.ComponentError{
		Title: g.title,
		Err: errors.New(" " + phrase.Counted(len(findings), "CRD, APIService or namespace is", "CRDs, APIServices or namespaces are") +
			" still in use. The deletion would also delete these objects:\n" +
			strings.Join(findings, "\n") + "\n " + advice + " " + g.outcome()),
	}
}

// outcome says what has happened before a refusal.
func (g Safeguard) outcome() string {
	if g.begun {
		return "Other objects of the component may already be deleted."
	}
	return "Nothing was deleted."
}
