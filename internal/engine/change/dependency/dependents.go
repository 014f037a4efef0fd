package dependency

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// dependentsGrace is how long a deletion waits for dependents that nobody deletes yet. Terraform
// starts all deletions of a run at about the same time.
const dependentsGrace = 10 * time.Second

// dependents returns the components that depend on the given one. Those on which it depends itself
// do not count, because the components of a cycle would all wait for each other. own are its
// dependencies in case its record is lost, and so has no header.
func dependents(of component.Identity, own []string, headers []record.Header) []record.Header {
	needed := neededBy(of.Key(), own, headers)
	return slices.DeleteFunc(slices.Clone(headers), func(h record.Header) bool {
		return needed[h.String()] || !slices.Contains(h.Dependencies, of.Key())
	})
}

// neededBy returns a component and everything that it depends on, directly or through others.
func neededBy(name string, own []string, headers []record.Header) map[string]bool {
	dependencies := map[string][]string{name: own}
	for _, header := range headers {
		dependencies[header.String()] = header.Dependencies
	}

	needed := map[string]bool{}
	var follow func(name string)
	follow = func(name string) {
		if needed[name] {
			return
		}
		needed[name] = true
		for _, next := range dependencies[name] {
			follow(next)
		}
	}
	follow(name)
	return needed
}

// notBeingDeleted returns the components whose deletion has not begun, and is not waiting to begin.
func notBeingDeleted(headers []record.Header) []record.Header {
	return slices.DeleteFunc(slices.Clone(headers), func(h record.Header) bool {
		return h.Phase == record.Deleting || h.Phase == record.DeletionPending
	})
}

// targetAdvice is for a commit that removes both a component and the reference to it. Terraform destroys before it
// updates.
const targetAdvice = "Apply that change first, with terraform apply -target=ADDRESS for each dependent."

// WarnOfDependents names the components that would stop the deletion of one, for its plan. The run may delete them,
// too, so it is only a warning. It is silent if the cluster does not answer: the deletion checks again.
// own are the dependencies of the component itself.
func WarnOfDependents(ctx context.Context, s *session.Access, id component.Identity, own []string) []fault.Warning {
	if s.Cluster == nil {
		return nil // The provider only renders components.
	}

	ctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
	defer cancel()
	_, headers, _ := readableHeaders(ctx, s, id)
	var names []string
	for _, header := range notBeingDeleted(dependents(id, own, headers)) {
		names = append(names, header.String())
	}

	if len(names) == 0 {
		return nil
	}
	return []fault.Warning{{
		Title: fmt.Sprintf("Other components depend on component %s", id),
		Lines: []string{
			" " + phrase.Listed(names) + ": unless this run deletes " +
				phrase.Plural(len(names), "it", "them") + ", too, the apply can fail.",
			" To keep a dependent, remove the entry from its dependencies, and first run terraform apply -target=ADDRESS for it.",
		},
	}}
}

// AwaitDependents waits until no component depends on the one that is to be deleted. It returns an
// error if a dependent remains that nobody deletes, or that outlasts the deadline. Before it waits, it calls pending
// with the names of the dependents. own are the dependencies of the component itself.
//
// A deletion waits for dependents that are being deleted. For other dependents, it waits ten
// seconds, because Terraform starts all deletions of a run at about the same time. Without
// permission to list records in all namespaces, the provider looks for dependents in one namespace
// only. The alternative would be to refuse every deletion.
func AwaitDependents(
	ctx context.Context, s *session.Access, id component.Identity, own []string, deadline time.Time,
	pending func(names string) error,
) error {
	scope, headers, err := readableHeaders(ctx, s, id)
	remaining := dependents(id, own, headers)
	if err != nil || len(remaining) == 0 {
		return err
	}

	if err := pending(record.PhaseList(remaining)); err != nil {
		return err
	}
	selectDependents := func(headers []record.Header) []record.Header { return dependents(id, own, headers) }
	remaining, err = awaitDeletions(ctx, s, scope, deadline, remaining, selectDependents)
	if err != nil || len(remaining) == 0 {
		return err
	}

	// A dependent with reconcile_policy = "Once" is not updated any more, so its record would keep the dependency.
	return fault.ComponentErrorf(fmt.Sprintf("Component %s cannot be deleted yet", id),
		"Other components depend on it: %s. Delete them first, or remove it from their dependencies. %s "+
			`With reconcile_policy = "Once", also remove that argument. Nothing was deleted.`,
		record.PhaseList(remaining), targetAdvice)
}

// awaitDeletions waits for the deletion of the components that selectBlockers picks. It returns those that
// remain when nobody deletes one of them, or at the deadline. scope is a namespace, or empty for all.
func awaitDeletions(
	ctx context.Context, s *session.Access, scope string, deadline time.Time,
	remaining []record.Header, selectBlockers func([]record.Header) []record.Header,
) ([]record.Header, error) {
	await := func(until time.Time, enough func([]record.Header) bool) error {
		waitCtx, cancel := context.WithDeadline(ctx, until)
		defer cancel()
		return record.AwaitHeaders(waitCtx, s.ProviderCluster(), scope, func(headers []record.Header) bool {
			remaining = selectBlockers(headers)
			return len(remaining) == 0 || enough(remaining)
		})
	}

	allBeingDeleted := func(headers []record.Header) bool { return len(notBeingDeleted(headers)) == 0 }
	someStay := func(headers []record.Header) bool { return !allBeingDeleted(headers) }

	// First give Terraform a moment to start the deletions. If all have started, wait for their end, but give up as
	// soon as one of the components is no longer being deleted.
	err := await(s.Now().Add(dependentsGrace), allBeingDeleted)
	if len(remaining) > 0 && allBeingDeleted(remaining) && !cluster.IsLoggedOut(err) {
		err = await(deadline, someStay)
	}

	// Only a lost login and an interruption are errors here. After the deadline, or the limit of the timeouts block,
	// the caller names what remains.
	if cluster.IsLoggedOut(err) {
		return remaining, s.ConnectionError(err)
	}
	if ctx.Err() != nil && !fault.IsOutOfTime(ctx) {
		return remaining, fault.OrInterruptedBeforeChanges(ctx, ctx.Err())
	}
	return remaining, nil
}

// usersTimeout is how long the deletion of a blueprint waits for components that are being
// deleted.
const usersTimeout = 10 * time.Minute

// AwaitUsers waits until no component uses a blueprint that is to be deleted. It returns an error
// if a user remains. A blueprint is a stored source that components refer to.
func AwaitUsers(ctx context.Context, s *session.Access, id component.Identity) ([]fault.Warning, error) {
	scope, headers, err := readableHeaders(ctx, s, id)
	remaining := record.UsersOfBlueprint(id, headers)
	if err != nil {
		return nil, err
	}

	var warnings []fault.Warning
	if scope != "" {
		// Only the namespace of the blueprint could be searched.
		warnings = []fault.Warning{{
			Title: fmt.Sprintf("Components in other namespaces may still use blueprint %s", id),
			Lines: []string{" The provider has no permission to list Secrets in all namespaces. " +
				"Once the blueprint is deleted, components that use it can no longer be planned."},
		}}
	}

	if len(remaining) > 0 {
		selectUsers := func(headers []record.Header) []record.Header { return record.UsersOfBlueprint(id, headers) }
		remaining, err = awaitDeletions(ctx, s, scope, s.Now().Add(usersTimeout), remaining, selectUsers)
	}
	if err != nil || len(remaining) == 0 {
		return warnings, err
	}
	return warnings, fault.ComponentErrorf(fmt.Sprintf("Blueprint %s cannot be deleted yet", id),
		"These components use it: %s. Keep the blueprint in the configuration, and first apply their deletion or their new source. "+
			"Then remove the blueprint in a second apply. "+
			"If the blueprint is replaced, set create_before_destroy. Nothing was deleted.", record.PhaseList(remaining))
}

// readableHeaders returns the headers of all records in the cluster, which give each component's phase and
// dependencies. Without permission for that, it returns those in the namespace of id, with that namespace as scope.
func readableHeaders(
	ctx context.Context, s *session.Access, id component.Identity,
) (scope string, headers []record.Header, err error) {
	headers, err = record.Headers(ctx, s.ProviderCluster(), "")
	if cluster.ReasonOf(err) == cluster.Forbidden {
		scope = id.Namespace
		headers, err = record.Headers(ctx, s.ProviderCluster(), scope)
	}
	return scope, headers, s.ConnectionError(err)
}
