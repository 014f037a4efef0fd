package apply

import (
	"context"
	"errors"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/ledger"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// tryTakeover fails if the user may not write an object, as long as Helm still manages the release. Once the release
// is marked as uninstalled, that user could finish the change with neither Helm nor the provider.
func (r *runner) tryTakeover(ctx context.Context) error {
	rec, changes := r.ledger.Record(), r.plan.Checked.Changes
	if !rec.ReleaseInstalled {
		return nil
	}
	var problems []error
	tried := map[string]bool{}
	for _, change := range changes {
		tried[change.Key] = change.Action == decide.Adopt && !r.plan.Preview.Desired.UsesUnknown[change.Key]
		if change.Forbidden != nil {
			tried[change.Key] = true
			problems = append(problems, takeoverError(rec, record.ItemOf(change.Want), change.Forbidden, cluster.DryRun))
		}
	}
	rest := slices.DeleteFunc(record.Applied(rec.Inventory), func(item record.Item) bool { return tried[item.Key] })
	problems = append(problems, tryMarks(ctx, r.access, rec, rest, r.plan.Preview.Baseline.Owner)...)
	return r.rollout.withGrant(ctx, changes, errors.Join(problems...))
}

// tryTakeWhole is [runner.tryTakeover] for a deletion, which has no configuration with skip_crds. The objects of
// crds/ stay in any case, so it forgets those that the user may not read or write.
func tryTakeWhole(ctx context.Context, s *session.Access, l *ledger.Ledger, owner component.Owner) error {
	rec := l.Record()
	items := slices.DeleteFunc(slices.Clone(rec.Inventory), func(item record.Item) bool { return !rec.ReleaseInstalled && !rec.MaySkip(item) })
	var problems []error
	for i, problem := range tryMarks(ctx, s, rec, items, owner) {
		if rec.MaySkip(items[i]) && cluster.ReasonOf(problem) == cluster.Forbidden {
			l.Pruned(record.RemovalOf(items[i], true))
		} else if rec.ReleaseInstalled {
			problems = append(problems, problem)
		}
	}
	return errors.Join(problems...)
}

// tryMarks returns the result of a dry run of [mark] for each item.
func tryMarks(ctx context.Context, s *session.Access, rec *record.Record, items []record.Item, owner component.Owner) []error {
	return parallel.Collect(ctx, s.Options.Workers, items, func(item record.Item) error {
		if err := mark(ctx, s, rec, &item, owner, cluster.DryRun); !cluster.LacksDryRun(err) {
			return err
		}
		return nil
	})
}
