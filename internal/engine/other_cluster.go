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

// otherClusterError returns the error about a component that was applied to another cluster, according to the state.
// The clusters are given by their IDs. outcome is a sentence such as "Nothing was deleted."
func otherClusterError(
	access *session.Access, id component.Identity, clusterInState, currentCluster, outcome string,
) error {
	advice := "Point the provider to the previous cluster. " +
		"If that cluster no longer exists, or to move the component, set allow_cluster_change = true for one apply only. " +
		"The provider then creates all objects in the new cluster, and leaves those in the previous cluster."
	if access.Options.AllowClusterChange {
		// The change is allowed, but the approved plan has listed the objects of the previous cluster.
		advice = "The plan was made for the objects in the previous cluster. Run terraform plan again, without -refresh=false."
	}
	return fault.ComponentErrorf("The provider points to a different cluster",
		"Component %s was applied to the cluster with ID %s. The provider now points to the cluster with ID %s. %s %s",
		id, clusterInState, currentCluster, outcome, advice)
}

// inThisCluster returns the prior state that a plan or a deletion may use in the cluster with clusterID. Usually that
// is prior itself, which is nil for a create. If the state is from another cluster, it fails, and the error contains
// the sentence outcome.
//
// The exception is a run that replaces the cluster, with allow_cluster_change. Its plan had no connection for a
// refresh, so that takes place now. If refreshed is set, the plan did have a connection. The user has then approved
// changes to the objects of the former cluster, so inThisCluster fails after all.
func (e *Engine) inThisCluster(
	ctx context.Context, id component.Identity, prior *record.Prior, clusterID string, refreshed bool, outcome string,
) (*record.Prior, []fault.Warning, error) {
	if prior == nil || !prior.Private.IsElsewhere(clusterID) {
		return prior, nil, nil
	}
	if refreshed || !e.access.Options.AllowClusterChange {
		return nil, nil, otherClusterError(e.access, id, prior.Private.ClusterID, clusterID, outcome)
	}

	current, err := e.Refresh(ctx, id, *prior)
	if err != nil {
		return nil, nil, err
	}
	// DataOwners are the PVCs and other data that the refresh has found in this cluster. Plans announce losses from
	// them, but the approved one has not seen them.
	current.Private.DataOwners = nil
	return &record.Prior{State: current.State, Private: current.Private}, current.Warnings, nil
}

// MayChangeCluster reports whether allow_cluster_change is set, and the provider may now point to another cluster than the
// one with clusterID. That is the ID in the state, which can be empty.
func (e *Engine) MayChangeCluster(ctx context.Context, clusterID string) bool {
	if !e.access.Options.AllowClusterChange || clusterID == "" {
		return false
	}
	if e.access.Cluster == nil {
		// The provider's configuration is unknown, so this run may replace the cluster.
		return true
	}

	// An error, as from a cluster that does not answer, is no sign of another cluster.
	now, err := e.access.ProviderCluster().ID(ctx)
	return err == nil && now != clusterID
}

// possibleMove warns that a component with PVCs may move to a new cluster, which lacks their data. It is for a plan
// without a connection: if the run replaces the cluster, the refresh that would warn comes only after the approval.
func (e *Engine) possibleMove(ctx context.Context, id component.Identity, prior *record.Prior) []fault.Warning {
	if prior == nil || !e.MayChangeCluster(ctx, prior.Private.ClusterID) || !refresh.HasPVCs(prior.Items()) {
		return nil
	}

	// RestoreFirst adds the advice to restore the data before the component is applied there.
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
	access *session.Access, id component.Identity, prior record.Prior, rec *record.Record, clusterID string,
) *Refreshed {
	former := prior.Private.ClusterID
	if !access.Options.AllowClusterChange {
		// The provider probably points to the wrong cluster. The plan that follows fails.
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

	// This cluster has a copy of the record, as after the restore of a backup.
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
		// The new PVCs would be empty, so add the advice to restore their data first.
		move = refresh.RestoreFirst(move)
	}

	// Without objects in the state, the next plan installs the component in this cluster.
	return &Refreshed{
		State: record.State{
			Objects:   map[string]string{},
			Changes:   map[string]string{},
			Status:    record.StatusClusterChanged,
			Artifact:  prior.Artifact,
			ChartInfo: prior.ChartInfo,
		},
		Private: record.Private{
			Instance:    prior.Private.Instance,
			ClusterID:   clusterID,
			Install:     true,
			HelmVersion: prior.Private.HelmVersion,
		},
		Warnings: []fault.Warning{move},
	}
}
