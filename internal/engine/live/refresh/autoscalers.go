package refresh

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// IgnoreAutoscaled makes the entries that an earlier version of the provider has written leave their replicas
// to the component's autoscalers. State then shows such a workload as the next plan does.
func IgnoreAutoscaled(items []record.Item) {
	targets := map[object.ID]bool{}
	for _, item := range items {
		// The text of an object that is being removed, owned by others or created once may differ from its manifest.
		stays := item.Phase == record.ItemReady && item.PurgeOrder == nil && !item.Hook
		followsManifest := !item.OwnedByOthers && item.Digest != record.CreateOnceDigest
		if object.IsAutoscaler(item.ID.GroupKind()) && stays && followsManifest {
			content, _ := object.DecodeCanonical(item.Planned) // The comparison reports an unreadable text.
			targets[object.ScaleTarget(item.ID, content)] = true
		}
	}
	for i := range items {
		item := &items[i]
		if !targets[item.ID] || item.Hook || item.OwnedByOthers {
			continue
		}
		content, _ := object.DecodeCanonical(item.Planned)
		// A masked number may be zero.
		replicas, set := jsonvalue.ValueAt(content, object.Replicas)
		if !set || fields.IsMasked(replicas) || object.HasNoReplicas(content) {
			continue
		}
		jsonvalue.SetValueAt(content, object.Replicas, fields.IgnoredMask)
		if text, err := object.EncodeForState(content); err == nil {
			item.Planned = text
			item.Ignored = append(slices.Clip(item.Ignored), object.Replicas)
		}
	}
}
