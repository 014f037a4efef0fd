package operate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Restart replaces the pods of the workloads whose keys match one of the patterns, or of all workloads.
// Then it waits like [Operator.Await].
func (o Operator) Restart(ctx context.Context, patterns []string) ([]fault.Warning, error) {
	if warnings := o.skippedWarning("Nothing was restarted."); warnings != nil {
		return warnings, nil
	}
	if err := o.restartAll(ctx, patterns); err != nil {
		return nil, err
	}
	return nil, o.Await(ctx)
}

// restartAll restarts the selected workloads, and does not wait for their pods.
func (o Operator) restartAll(ctx context.Context, patterns []string) error {
	rec := o.Record
	id := rec.Identity(o.Access)
	items, err := selectWorkloads(id, rec, patterns)
	if err != nil {
		return err
	}

	// The Lease keeps an apply from changing the component at the same time.
	ctx, lease, err := record.NewLease(o.Access, id).Hold(ctx)
	if err != nil {
		return err
	}
	defer lease.Release(ctx)

	live, err := observe.ListOwned(ctx, o.Access, rec.Owner(), items)
	if err != nil {
		return o.Access.ConnectionError(err)
	}

	// All workloads get a dry run first, so that none is restarted if one of them cannot be.
	now := o.Access.Now().UTC().Format(time.RFC3339Nano)
	for _, mode := range []cluster.Mode{cluster.DryRun, cluster.Persist} {
		var problems []error
		for _, item := range items {
			problems = append(problems, o.restart(ctx, item, live[item.ID], now, mode))
		}
		if ctx.Err() != nil {
			return interruptedError("Only the workloads that the action has named were restarted.")
		}
		if err := errors.Join(problems...); err != nil {
			return err
		}
	}
	return nil
}

// selectWorkloads returns the component's workloads whose keys match one of the patterns, or all of them if there is
// no pattern. It fails if a pattern selects none.
func selectWorkloads(id component.Identity, rec *record.Record, patterns []string) ([]record.Item, error) {
	all := slices.DeleteFunc(record.Applied(rec.Inventory), func(item record.Item) bool {
		kinds := []string{"Deployment", "StatefulSet", "DaemonSet"}
		isWorkload := item.ID.Group == "apps" && slices.Contains(kinds, item.ID.Kind)
		// MayBeAbsent is true of a workload that the apply has deleted again because of its purge-order.
		isTemporary := item.Hook || item.MayBeAbsent()
		return !isWorkload || item.OwnedByOthers || isTemporary
	})
	if len(all) == 0 {
		return nil, fault.ComponentErrorf("There is nothing to restart", "Component %s has no Deployment, StatefulSet or DaemonSet.", id)
	}

	keys := make([]string, len(all))
	for i, item := range all {
		keys[i] = item.Key
	}
	for _, pattern := range patterns {
		if !slices.ContainsFunc(keys, func(key string) bool { return component.MatchesID(pattern, key) }) {
			return nil, fault.ComponentErrorf("There is nothing to restart",
				"No workload of component %s matches %q. It has these: %s.", id, pattern, phrase.Listed(keys))
		}
	}

	return slices.DeleteFunc(all, func(item record.Item) bool {
		selectsItem := func(pattern string) bool { return component.MatchesID(pattern, item.Key) }
		return len(patterns) > 0 && !slices.ContainsFunc(patterns, selectsItem)
	}), nil
}

// restart does what kubectl rollout restart does: it writes the time into an annotation of the pod template. live is
// nil if the workload does not exist.
func (o Operator) restart(
	ctx context.Context, item record.Item, live *unstructured.Unstructured, now string, mode cluster.Mode,
) error {
	refuse := func(err error, advice string) error {
		return &fault.ObjectError{ID: item.ID, Title: "Workload cannot be restarted", Err: err, Advice: advice}
	}
	if reason := whyNotRestartable(item, live); reason != "" {
		return refuse(errors.New(reason), "List only the other workloads in the objects argument.")
	}

	served, err := o.Access.Cluster.Catalog.AnyTypeFor(ctx, live.GroupVersionKind())
	if err != nil {
		return o.Access.ConnectionError(err)
	}

	annotations := map[string]any{object.RestartedAtAnnotation: now}
	template := map[string]any{"metadata": map[string]any{"annotations": annotations}}
	patch := map[string]any{
		// With the UID, the request fails if the workload has been recreated since it was read.
		"metadata": map[string]any{"uid": live.GetUID()},
		"spec":     map[string]any{"template": template},
	}
	// With the provider's own field manager, the next apply would remove the annotation and restart the pods again.
	_, err = o.Access.Cluster.AsManager("kubectl-rollout").Merge(ctx, served, live, patch, mode)
	switch {
	case cluster.ReasonOf(err) == cluster.Forbidden, cluster.IsUnreachable(err):
		// The problem is not that of the workload, so it gets the advice about permissions or the connection.
		return o.Access.ConnectionError(fmt.Errorf("restarting %s: %w", item.ID, err))
	case err != nil:
		return refuse(errors.New(o.Access.ServerText(item.ID, err)), "")
	case mode == cluster.Persist:
		o.Say(item.Key + ": restarted")
	}
	return nil
}

// whyNotRestartable says why the annotation would restart nothing, or would count as drift; empty if it works.
func whyNotRestartable(item record.Item, live *unstructured.Unstructured) string {
	if live == nil {
		return "it does not exist"
	}

	strategy := object.StrategyOf(live.Object)
	switch {
	case strategy.Paused:
		return "it is paused"
	case strategy.OnDelete:
		return "its update strategy is OnDelete, so you have to delete its pods yourself"
	case strings.Contains(item.Planned, `"`+object.RestartedAtAnnotation+`":`):
		return "its manifest sets the annotation " + object.RestartedAtAnnotation + ", so change it there"
	}
	return ""
}
