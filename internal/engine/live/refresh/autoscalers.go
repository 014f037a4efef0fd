package refresh

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// IgnoreAutoscaled updates the inventory items that an earlier version of the provider has written. If an autoscaler
// of the component targets a workload, its replicas become an ignored field. The state then shows that workload
// as the next plan does, and the autoscaler's work is no drift.
func IgnoreAutoscaled(items []record.Item) {
	targets := map[object.ID]bool{}
	for _, item := range items {
		// An autoscaler does not count if it is a hook, has a purge order, or is still being written or removed.
		stays := item.Phase == record.ItemReady && item.PurgeOrder == nil && !item.Hook
		// The JSON of an object that others own, or that is created once, may differ from its manifest.
		followsManifest := !item.OwnedByOthers && item.Digest != record.CreateOnceDigest
		if object.IsAutoscaler(item.ID.GroupKind()) && stays && followsManifest {
			content, _ := object.DecodeCanonical(item.Planned) // The comparison reports unreadable JSON.
			targets[object.ScaleTarget(item.ID, content)] = true
		}
	}

	for i := range items {
		item := &items[i]
		// Hooks, and patches of others' workloads, still set their replicas.
		if !targets[item.ID] || item.Hook || item.OwnedByOthers {
			continue
		}

		// "replicas: 0" is applied in spite of an autoscaler. A masked number may be zero, or is ignored already.
		content, _ := object.DecodeCanonical(item.Planned)
		replicas, set := jsonvalue.ValueAt(content, object.Replicas)
		if !set || fields.IsMasked(replicas) || object.HasNoReplicas(content) {
			continue
		}

		jsonvalue.SetValueAt(content, object.Replicas, fields.IgnoredMask)
		if text, err := object.EncodeForState(content); err == nil {
			item.Planned = text
			// Clip makes append copy the list, which the stored record shares.
			item.Ignored = append(slices.Clip(item.Ignored), object.Replicas)
		}
	}
}
