package refresh

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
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

// MarkReplicasPending clears the digests of the workloads whose autoscalers an unfinished apply was to delete. Such an
// autoscaler is the component's own, so the next apply resets its replicas, and the plan must show that.
func MarkReplicasPending(rec *record.Record) {
	for _, item := range rec.Inventory {
		if item.Phase != record.DeletionScheduled || !object.IsAutoscaler(item.ID.GroupKind()) {
			continue
		}
		content, _ := object.DecodeCanonical(item.Planned) // The comparison reports unreadable JSON.
		if target := rec.Find(object.ScaleTarget(item.ID, content)); target != nil && target.Digest != record.CreateOnceDigest {
			target.Digest = ""
		}
	}
}

// raisedReplicas returns the applied and the live replicas of a workload that [observe.IsScaledUp]. For other objects,
// and if live is nil, both are empty.
func (r *refresher) raisedReplicas(item *record.Item, live *unstructured.Unstructured) (from string, to int64) {
	if live == nil || !observe.IsScaledByController(r.in.Access, live) {
		return "", 0 // Most objects need no decoding.
	}

	applied, _ := object.DecodeCanonical(item.Planned) // The comparison reports unreadable JSON.
	if !observe.IsScaledUp(r.in.Access, item, applied, live) {
		return "", 0
	}
	to, _ = object.ReplicasOf(live.Object)
	return loss.RulesOf(applied)[loss.Replicas], to
}
