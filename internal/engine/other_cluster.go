package engine

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// anotherCluster returns the error about a component that was applied to another cluster, according
// to state. done says what was not done.
func anotherCluster(s *session.Access, id component.Identity, known, now, done string) error {
	advice := "Point the provider to the previous cluster. " +
		"If that cluster no longer exists, or to move the component, set allow_cluster_change = true. " +
		"The provider then creates all objects in the new cluster, and leaves those in the previous cluster."
	if s.Options.AllowClusterChange {
		advice = "Run terraform plan without -refresh=false, because nothing is known about the new cluster yet."
	}
	return fault.ComponentErrorf("The provider points to a different cluster",
		"Component %s/%s was applied to the cluster with ID %s. The provider now points to the cluster with ID %s. %s %s",
		id.Namespace, id.Name, known, now, done, advice)
}

// refreshElsewhere refreshes a component that was applied to another cluster, according to state.
// By default, it does not change state. If allow_cluster_change is set, the new state has no
// objects. It returns nil if the record was copied from the previous cluster, because this cluster
// then has the component, too.
func refreshElsewhere(s *session.Access, id component.Identity, prior record.Prior, rec *record.Record, clusterID string) *Refreshed {
	former := prior.Private.ClusterID
	if !s.Options.AllowClusterChange {
		return &Refreshed{
			State: prior.State, Private: prior.Private,
			Warnings: []fault.Warning{{
				Title: fmt.Sprintf("Component %s/%s was not refreshed", id.Namespace, id.Name),
				Lines: []string{fmt.Sprintf(" It is in the cluster with ID %s, but the provider points to the cluster with ID %s. "+
					"The state was not changed.", former, clusterID)},
			}},
		}
	}
	if rec != nil && rec.Instance == prior.Private.Instance {
		return nil
	}
	return &Refreshed{
		State: record.State{
			Objects: map[string]string{}, Changes: map[string]string{}, Status: record.StatusClusterChanged, Artifact: prior.Artifact,
			ChartInfo: prior.ChartInfo,
		},
		Private: record.Private{Instance: prior.Private.Instance, ClusterID: clusterID, Install: true},
		Warnings: []fault.Warning{{
			Title: fmt.Sprintf("Component %s/%s will move to a different cluster", id.Namespace, id.Name),
			Lines: []string{fmt.Sprintf(" It was in the cluster with ID %s, but the provider now points to the cluster with ID %s "+
				"(allow_cluster_change).", former, clusterID),
				fmt.Sprintf(" Its %s in the previous cluster will remain there unmanaged.", fault.Counted(len(prior.Objects), "object", "objects"))},
		}},
	}
}
