package safeguard

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// refuse returns the error about the objects that block a deletion, or else about those that the plan had to name.
func (g Safeguard) refuse(ctx context.Context, results []scanResult) error {
	var blocked, unnamed []string
	for _, scan := range results {
		what := noun{"custom resource", "custom resources"}
		if scan.isNamespace() {
			what = noun{"object in it", "objects in it"}
		}
		blocking := scan.names(scan.byOutcome[blocks])
		blocked = append(blocked, inUseLine(scan.String(), what, blocking)...)
		unapproved := scan.names(g.unapproved(ctx, scan))
		unnamed = append(unnamed, inUseLine(scan.String(), what, unapproved)...)
	}

	// Objects that block come first, because a new plan would not help against them.
	if len(blocked) > 0 || len(unnamed) == 0 {
		return g.refusal(blocked)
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

// refusal returns the error about findings, or nil if there are none.
func (g Safeguard) refusal(findings []string) error {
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
			strings.Join(findings, "\n") + "\n " + advice + " " + g.progressNote()),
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
	reason := cluster.ReasonOf(err)
	noConnection := reason == cluster.Unreachable || reason == cluster.Unauthorized
	interrupted := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
	switch {
	case reason == cluster.Forbidden:
		return fault.ComponentErrorf("Missing permission", "The provider cannot check whether %s: %w. %s %s",
			question, err, g.progressNote(), skipAdvice)
	case noConnection, cluster.IsConversionFailure(err), interrupted, hasOwnAdvice:
		// These are reported as anywhere else, without the advice to skip the safeguards.
		return g.access.ConnectionError(err)
	case cluster.IsUndiscovered(err):
		// An aggregated API server does not answer, so its kinds are unknown.
		return g.cannotCheck(question, err, "Repair that API server, or delete its APIService.")
	}
	return g.cannotCheck(question, err, "Run the same command again when the API server can list the objects.")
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
