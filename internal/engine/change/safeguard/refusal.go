package safeguard

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// refuse returns the error about the objects that block a deletion, or else about those that the plan had to name.
func (g Safeguard) refuse(ctx context.Context, results []scanResult) error {
	var blocked, unnamed []string
	var obstacles []*occupant
	for _, scan := range results {
		what := scan.noun()
		obstacles = append(obstacles, scan.byOutcome[blocks]...)
		blocking := scan.names(scan.byOutcome[blocks])
		blocked = append(blocked, inUseLine(scan.String(), what, blocking)...)
		unapproved := scan.names(g.unapproved(ctx, scan))
		unnamed = append(unnamed, inUseLine(scan.String(), what, unapproved)...)
	}

	// Objects that block come first, because a new plan would not help against them.
	if len(blocked) > 0 || len(unnamed) == 0 {
		return g.refusal(blocked, g.finalizerAdvice(obstacles))
	}
	return fault.ComponentErrorf(g.title,
		" The deletion would also delete these objects, which the plan has not named:\n%s\n"+
			" They are newer than the plan, or the plan could not list them. Plan again to review them. %s %s",
		strings.Join(unnamed, "\n"), g.progressNote(), skipAdvice)
}

// unapproved returns the objects that the approved plan should have named, and has not.
func (g Safeguard) unapproved(ctx context.Context, scan scanResult) []*occupant {
	// Only the deletion of a whole component learns what the approved plan has named. And a root takes nothing along
	// unless it is deleted. A Namespace or a CRD counts as data, so it is deleted only if the plan has named it.
	// The empty UID matches it by its name.
	if !g.wholeComponent || scan.stays || !cluster.IsNamedLoss(ctx, scan.id, "") {
		return nil
	}

	// A controller may restore an object that the component has deleted. The plan has shown that deletion.
	// Another component of the run may just have left a password. Its volumes are judged themselves.
	return slices.DeleteFunc(slices.Clone(scan.byOutcome[namedLoss]), func(o *occupant) bool {
		return o.approved || g.deleted[o.id] != nil || o.sparedForOthers
	})
}

// noun is a word in singular and plural.
type noun struct{ one, many string }

// noun returns the word for the occupants of a root.
func (root cascadeRoot) noun() noun {
	if root.isNamespace() {
		return noun{"object in it", "objects in it"}
	}
	return noun{"custom resource", "custom resources"}
}

// finalizerAdvice says how to delete the obstacles that a component has left with a finalizer. Their operator may be
// gone, and then a plain kubectl delete would never end. It is empty if there are none.
func (g Safeguard) finalizerAdvice(obstacles []*occupant) string {
	labels := g.access.OwnerLabels()
	left := slices.DeleteFunc(slices.Clone(obstacles), func(o *occupant) bool {
		isOrphan := component.DeletePolicyOf(o.Annotations, labels.Prefix) == component.DeleteOrphan
		wasLeft := !o.deployed && (o.Labels[labels.LeftBy()] != "" || labels.IsDisowned(o) || isOrphan)
		return !wasLeft || !loss.IsCustom(o.id.GroupKind()) || !object.HasControllerFinalizer(o)
	})
	if len(left) == 0 {
		return ""
	}

	return "\n Only an operator can finish the deletion of a custom resource with a finalizer. " +
		"If the operator is gone, remove the finalizers, which skips its cleanup:" +
		commandsFor(left, fault.RemoveFinalizersCommand) +
		"\n To delete the custom resources with their data, run:" + commandsFor(left, deleteCommand)
}

// deleteCommand does not wait for finalizers. The next run does, for a limited time.
func deleteCommand(id object.ID) string { return fault.KubectlCommand("delete", id, "--wait=false") }

// commandsFor returns a command for each object, even if it is an occupant of several roots.
func commandsFor(occupants []*occupant, command func(object.ID) string) string {
	commands := make([]string, len(occupants))
	for i, o := range occupants {
		commands[i] = command(o.id)
	}
	slices.Sort(commands)
	return strings.Join(slices.Compact(commands), "")
}

// inUseLine returns the line about a type or Namespace, or nothing if it has no foreign objects.
func inUseLine(root string, what noun, foreign []string) []string {
	if len(foreign) == 0 {
		return nil
	}

	slices.Sort(foreign)
	return []string{
		fmt.Sprintf("   %s    %s: %s", root, phrase.Counted(len(foreign), what.one, what.many), phrase.Listed(foreign)),
	}
}

// refusal returns the error about findings, or nil if there are none. commands ends its text.
func (g Safeguard) refusal(findings []string, commands string) error {
	if len(findings) == 0 {
		return nil
	}

	advice := keepAdvice(g.access.Options.AnnotationPrefix)
	if g.checkpoint == recreationCheck {
		// A delete policy does not prevent a recreation.
		advice = "To keep the namespace or CRD with its objects, remove the update policy recreate, " +
			"or revert the change of an immutable field. " + giveUpAdvice
	}
	if !g.skipSafeguards {
		advice += " To also delete objects that the component does not manage, apply skip_safeguards = true first. " +
			skipOnce
	}
	rootsAre := phrase.Counted(len(findings), "CRD, APIService or namespace is", "CRDs, APIServices or namespaces are")
	return &fault.ComponentError{
		Title: g.title,
		Err: errors.New(" " + rootsAre + " still in use. The deletion would also delete these objects:\n" +
			strings.Join(findings, "\n") + "\n " + advice + " " + g.progressNote() + commands),
	}
}

// progressNote says what has happened before a refusal.
func (g Safeguard) progressNote() string {
	if g.checkpoint == lastCheck {
		return "Other objects of the component may already be deleted."
	}
	return "Nothing was deleted."
}

// explainReadError returns the error about a check that was not possible, because objects could not be
// listed. question completes the sentence "The provider cannot check whether".
func (g Safeguard) explainReadError(question string, err error) error {
	// A kind that owns PVCs cannot be read. That error comes with advice of its own.
	_, hasOwnAdvice := errors.AsType[*cluster.UnreadableOwnersError](err)
	switch {
	case cluster.ReasonOf(err) == cluster.Forbidden:
		return fault.ComponentErrorf("Missing permission", "The provider cannot check whether %s: %w. %s %s",
			question, err, g.progressNote(), skipAdvice)
	case endsAllRequests(err), cluster.IsConversionFailure(err), hasOwnAdvice:
		// These are reported as anywhere else, without the advice to skip the safeguards.
		return g.access.ConnectionError(err)
	case cluster.IsUndiscovered(err):
		// An aggregated API server does not answer, so its kinds are unknown.
		return g.cannotCheck(question, err, "Repair that API server, or delete its APIService.")
	}
	return g.cannotCheck(question, err, "Run the same command again when the API server can list the objects.")
}

// endsAllRequests reports whether an error is a lost connection, a lost login or an interruption.
func endsAllRequests(err error) bool {
	reason := cluster.ReasonOf(err)
	interrupted := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
	return reason == cluster.Unreachable || reason == cluster.Unauthorized || interrupted
}

// cannotCheck returns the refusal of a deletion for which the cluster does not say what else it would delete.
func (g Safeguard) cannotCheck(question string, cause error, advice string) error {
	return fault.ComponentErrorf(g.title, "The provider cannot check whether %s: %w. %s %s %s",
		question, cause, g.progressNote(), advice, skipAdvice)
}

const skipAdvice = "To delete without this check, set skip_safeguards = true. Before a destroy, apply that setting. " +
	skipOnce

// skipOnce keeps the user from turning off the safeguards of all later deletions.
const skipOnce = "If the component stays, remove the setting afterwards."
