package engine

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/refresh"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// anotherCluster returns the error about a component that was applied to another cluster, according
// to state. done says what was not done.
func anotherCluster(s *session.Access, id component.Identity, known, now, done string) error {
	advice := "Point the provider to the previous cluster. " +
		"If that cluster no longer exists, or to move the component, set allow_cluster_change = true for one apply only. " +
		"The provider then creates all objects in the new cluster, and leaves those in the previous cluster."
	if s.Options.AllowClusterChange {
		advice = "The plan was made for the objects in the previous cluster. Run terraform plan again, without -refresh=false."
	}
	return fault.ComponentErrorf("The provider points to a different cluster",
		"Component %s was applied to the cluster with ID %s. The provider now points to the cluster with ID %s. %s %s",
		id, known, now, done, advice)
}

// inThisCluster returns the prior state of a component for the cluster that an operation has found. If the run has
// replaced the cluster, there was no connection for a refresh. With allow_cluster_change, it takes place now.
// refreshed says that the plan has already listed the objects of the former cluster, and done what an error leaves undone.
func (e *Engine) inThisCluster(
	ctx context.Context, id component.Identity, prior *record.Prior, clusterID string, refreshed bool, done string,
) (*record.Prior, []fault.Warning, error) {
	if prior == nil || !prior.Private.IsElsewhere(clusterID) {
		return prior, nil, nil
	}
	if refreshed || !e.access.Options.AllowClusterChange {
		return nil, nil, anotherCluster(e.access, id, prior.Private.ClusterID, clusterID, done)
	}
	found, err := e.Refresh(ctx, id, *prior)
	if err != nil {
		return nil, nil, err
	}
	found.Private.DataOwners = nil // The approved plan has not seen this data.
	return &record.Prior{State: found.State, Private: found.Private}, found.Warnings, nil
}

// MovesFrom reports whether allow_cluster_change applies to something that is in the cluster with the given ID.
// Without a connection, that is possible.
func (e *Engine) MovesFrom(ctx context.Context, clusterID string) bool {
	if !e.access.Options.AllowClusterChange || clusterID == "" {
		return false
	}
	if e.access.Cluster == nil {
		return true
	}
	now, err := e.access.ProviderCluster().ID(ctx)
	return err == nil && now != clusterID
}

// possibleMove warns of the data in a plan without a connection. If the run replaces the cluster, the refresh
// takes place only after the approval.
func (e *Engine) possibleMove(ctx context.Context, id component.Identity, prior *record.Prior) []fault.Warning {
	if prior == nil || !e.MovesFrom(ctx, prior.Private.ClusterID) || !refresh.HasPVCs(prior.Items()) {
		return nil
	}
	return []fault.Warning{refresh.RestoreFirst(fault.Warning{
		Title: fmt.Sprintf("Component %s may move to a different cluster", id),
		Lines: []string{" The cluster is not known yet (allow_cluster_change). If this run replaces it, create only the cluster first, with -target."},
	})}
}

// refreshElsewhere refreshes a component that was applied to another cluster, according to state.
// By default, it does not change state. If allow_cluster_change is set, the new state has no
// objects. It returns nil if the record was copied from the previous cluster, because this cluster
// then has the component, too.
func refreshElsewhere(
	s *session.Access, id component.Identity, prior record.Prior, rec *record.Record, clusterID string,
) *Refreshed {
	former := prior.Private.ClusterID
	if !s.Options.AllowClusterChange {
		return &Refreshed{
			State:   prior.State,
			Private: prior.Private,
			Warnings: []fault.Warning{{
				Title: fmt.Sprintf("Component %s was not refreshed", id),
				Lines: []string{fmt.Sprintf(" It is in the cluster with ID %s, but the provider points to the cluster with ID %s. "+
					"The state was not changed.", former, clusterID)},
			}},
		}
	}
	if rec != nil && rec.Instance == prior.Private.Instance {
		return nil
	}
	objects := phrase.Counted(len(prior.Objects), "object", "objects")
	move := fault.Warning{
		Title: fmt.Sprintf("Component %s will move to a different cluster", id),
		Lines: []string{
			fmt.Sprintf(" It was in the cluster with ID %s, but the provider now points to the cluster with ID %s "+
				"(allow_cluster_change).", former, clusterID),
			fmt.Sprintf(" Its %s in the previous cluster will remain there unmanaged.", objects),
		},
	}
	if refresh.HasPVCs(prior.Items()) {
		move = refresh.RestoreFirst(move)
	}
	return &Refreshed{
		State: record.State{
			Objects:   map[string]string{},
			Changes:   map[string]string{},
			Status:    record.StatusClusterChanged,
			Artifact:  prior.Artifact,
			ChartInfo: prior.ChartInfo,
		},
		Private:  record.Private{Instance: prior.Private.Instance, ClusterID: clusterID, Install: true},
		Warnings: []fault.Warning{move},
	}
}
