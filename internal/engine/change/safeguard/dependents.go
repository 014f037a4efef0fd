package safeguard

import (
	"context"
	"errors"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Dependents is what a plan says about the objects that stay, while the run deletes what they may depend on.
type Dependents struct {
	// Refusal announces that the apply fails because of such objects; nil if it does not.
	Refusal *fault.Warning
	// WithoutOperator are the other custom resources that may lose their operator.
	WithoutOperator []WithoutOperator
}

// WithoutOperator are the custom resources of one kind that outlive the workloads of the component.
type WithoutOperator struct {
	Kind  schema.GroupKind
	Names []string
	// Refused means that they block the deletion, because their kind is in additional_managed_types.
	Refused bool
}

// stranded are the occupants of a kept root that refuse a run.
type stranded struct {
	keptRoot
	// unasked would lose their supports without the user's consent, which is a delete policy on the root.
	unasked []*occupant
	// undeletable are the component's own instances that stay with a finalizer. No delete policy helps them.
	undeletable []*occupant
}

// checkDependents refuses removals that leave a Namespace or a CRD in the cluster, but delete what the objects in it
// depend on. Keeping a root thus never lets a run pass that would harm its occupants.
func (g Safeguard) checkDependents(ctx context.Context, removals leave.Fates, changes []*decide.Change) error {
	if g.skipSafeguards {
		return nil
	}

	g = g.forDependents()
	roots := slices.Concat(g.keptRoots(removals, changes), g.crdsLeftEarlier(ctx, removals, changes))
	roots = slices.DeleteFunc(roots, func(root keptRoot) bool { return root.protects == protectsNothing })
	if len(roots) == 0 {
		return nil
	}

	survey := func() ([]scanResult, error) { return g.survey(ctx, cascadeRootsOf(roots), nil) }
	return g.refuseOnceSettled(ctx, survey, func(ctx context.Context, results []scanResult) error {
		found := g.withLiveSupports(ctx, g.strandedIn(roots, results, removals))
		if len(found) == 0 {
			return nil
		}
		return &fault.ComponentError{Title: g.title, Err: errors.New(g.strandedText(found, g.progressNote()))}
	})
}

// previewDependents is [Safeguard.checkDependents] for a plan, as far as the objects can be listed.
func (g Safeguard) previewDependents(ctx context.Context, removals leave.Fates, changes []*decide.Change) (d Dependents) {
	g = g.forDependents()
	roots := slices.Concat(g.keptRoots(removals, changes), g.crdsLeftEarlier(ctx, removals, changes))
	if len(roots) == 0 && len(g.managedTypes) == 0 {
		return d
	}

	// An object that another component of the run deletes needs no warning.
	g.deletedByPeers = g.deletedByOthers()
	results, _ := g.survey(ctx, cascadeRootsOf(roots), g.managedTypes)

	found := g.withLiveSupports(ctx, g.strandedIn(roots, results, removals))
	if len(found) > 0 {
		text := g.strandedText(found, "Unless this run removes them first, the apply fails.")
		d.Refusal = &fault.Warning{Title: g.title, Lines: strings.Split(text, "\n")}
	}

	d.WithoutOperator = g.remainingInstances(slices.DeleteFunc(results, func(scan scanResult) bool {
		return scan.isNamespace() || slices.ContainsFunc(found, func(s stranded) bool { return s.id == scan.id })
	}))
	return d
}

// forDependents returns the safeguard for a survey of kept roots. It may count on other components, so what follows from
// it must not get into the map that the checks of deleted roots share.
func (g Safeguard) forDependents() Safeguard {
	g.rootsStay = true
	g.following = &session.Map[types.UID, bool]{}
	return g
}

func cascadeRootsOf(kept []keptRoot) []cascadeRoot {
	roots := make([]cascadeRoot, len(kept))
	for i, root := range kept {
		roots[i] = cascadeRoot{id: root.id, stays: true}
	}
	return roots
}

// strandedIn returns the occupants that refuse a run. results is the survey of the roots, in their order. It sends no
// request.
func (g Safeguard) strandedIn(roots []keptRoot, results []scanResult, removals leave.Fates) (all []stranded) {
	leaving := sets.New[object.ID]()
	for _, removal := range removals {
		if removal.Stays() && !removal.Item.OwnedByOthers && removal.Reason != leave.Moved && !g.movesAway(removal.Item.ID) {
			leaving.Insert(removal.Item.ID)
		}
	}

	for i, scan := range results[:min(len(roots), len(results))] {
		found := stranded{keptRoot: roots[i]}
		// The occupants that would block the deletion of their root are those that nothing deletes.
		for _, o := range slices.Concat(scan.byOutcome[blocks], scan.byOutcome[awaited]) {
			isLeftByUs := leaving.Has(o.id) || g.access.OwnerLabels().IsLeftBy(o, g.owner) && !o.deployed

			switch {
			case found.protects == protectsNothing:
			case scan.isNamespace():
				if !isLeftByUs && g.needsItsNamespace(o) {
					found.unasked = append(found.unasked, o)
				}
			case component.MatchesAny(g.managedTypes, o.id.GroupKind()):
				// The instances of an additional managed type have a stricter refusal.
			case isLeftByUs && object.HasControllerFinalizer(o):
				found.undeletable = append(found.undeletable, o)
			case found.protects == protectsAll && !isLeftByUs:
				found.unasked = append(found.unasked, o)
			}
		}
		if len(found.unasked)+len(found.undeletable) > 0 {
			all = append(all, found)
		}
	}
	return all
}

// needsItsNamespace reports whether an object of others can depend on the component's objects in its Namespace. PVCs,
// Secrets, roles and the like run nothing. Earlier releases have left objects with a delete policy, but without a label.
func (g Safeguard) needsItsNamespace(o *occupant) bool {
	labels := g.access.OwnerLabels()
	isPassive := o.id.GroupKind() == object.PVCKind || slices.Contains(platformKinds, o.id.GroupKind())
	wasOrphaned := !o.deployed && g.ownPolicyOf(o) == component.DeleteOrphan
	return !isPassive && !wasOrphaned && labels.OwnerOf(o).Hash != g.owner.Hash
}

// withLiveSupports leaves out the roots whose supports are gone already. A refusal would save nothing there, and no
// operator would follow its advice.
func (g Safeguard) withLiveSupports(ctx context.Context, all []stranded) []stranded {
	if len(all) == 0 {
		return nil
	}

	var supports []record.Item
	for _, found := range all {
		supports = append(supports, found.supports...)
	}
	slices.SortFunc(supports, func(a, b record.Item) int { return a.ID.Compare(b.ID) })
	supports = slices.CompactFunc(supports, func(a, b record.Item) bool { return a.ID == b.ID })

	ctx, done := g.acquire(ctx)
	defer done()
	live, err := observe.ListOwned(ctx, g.access, g.owner, supports)
	exists := func(item record.Item) bool { return err != nil || !object.IsGoneOrTerminating(live[item.ID]) }
	for i := range all {
		all[i].supports = itemsWhere(all[i].supports, exists)
	}
	return slices.DeleteFunc(all, func(found stranded) bool { return len(found.supports) == 0 })
}

// strandedText words a refusal for a plan and for its apply. consequence is the sentence in which the two differ.
func (g Safeguard) strandedText(all []stranded, consequence string) string {
	var unasked, undeletable []string
	var orphanCommands, deleteCommands string
	slices.SortFunc(all, func(a, b stranded) int { return a.id.Compare(b.id) })
	for _, found := range all {
		if len(found.unasked) > 0 {
			unasked = append(unasked, found.lines(found.unasked)...)
			orphanCommands += fault.OrphanCommand(found.id, g.access.Options.AnnotationPrefix)
		}
		if len(found.undeletable) > 0 {
			undeletable = append(undeletable, found.lines(found.undeletable)...)
			deleteCommands += commandsFor(found.undeletable, deleteCommand)
		}
	}

	var parts []string
	if len(unasked) > 0 {
		parts = append(parts,
			" These namespaces or CRDs stay, but the run deletes what their objects may depend on:\n"+
				strings.Join(unasked, "\n")+"\n "+consequence+
				" Delete or move these objects first. To leave them without what they need, run this, and repeat your command:"+
				orphanCommands)
	}
	if len(undeletable) > 0 {
		keep := "keep their operator in the manifests."
		if g.wholeComponent {
			keep = `keep their operator, too: apply delete_policy = "Orphan" before the destroy.`
		}
		parts = append(parts,
			" These custom resources stay, but the run may delete their operator. Then nothing would remove their finalizers:\n"+
				strings.Join(undeletable, "\n")+"\n "+consequence+" To keep them, "+keep+" "+skipAdvice+
				"\n To delete them with their data while the operator still runs, run this, and repeat your command:"+
				deleteCommands)
	}
	return strings.Join(parts, "\n")
}

// lines name a root with some of its occupants, and with their supports.
func (s stranded) lines(occupants []*occupant) []string {
	scan := scanResult{cascadeRoot: cascadeRoot{id: s.id}}
	supports := make([]string, len(s.supports))
	for i, item := range s.supports {
		supports[i] = item.Key
	}
	slices.Sort(supports)
	return append(inUseLine(scan.String(), scan.noun(), scan.names(occupants)), "     would lose "+phrase.Listed(supports))
}

// remainingInstances returns the instances that nothing deletes, once for each kind.
func (g Safeguard) remainingInstances(results []scanResult) (all []WithoutOperator) {
	for _, scan := range results {
		// The instances that would block the deletion of their type are those that nothing deletes.
		remaining := scan.byOutcome[blocks]
		if !scan.isManagedType() {
			// Terminating instances need the operator, too. A deletion waits for those of an additional managed
			// type, but not for those of any other CRD that stays.
			remaining = append(remaining, scan.byOutcome[awaited]...)
		}
		if len(remaining) == 0 {
			continue
		}

		// A kind from additional_managed_types can have two results: its own, and that of its CRD. Report it once.
		kind := remaining[0].id.GroupKind()
		if scan.isManagedType() || !component.MatchesAny(g.managedTypes, kind) {
			all = append(all, WithoutOperator{
				Kind:    kind,
				Names:   scan.names(remaining),
				Refused: scan.isManagedType(),
			})
		}
	}
	return all
}

// deletedByOthers returns the objects that the other components of the run delete, as far as they are planned.
func (g Safeguard) deletedByOthers() sets.Set[object.ID] {
	all := sets.New[object.ID]()
	for operation, changing := range g.peers.Changing.All() {
		for id, deleted := range changing {
			if deleted && operation.Owner != g.owner.ID {
				all.Insert(id)
			}
		}
	}
	return all
}
