package preview

import (
	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// withScaledReplicas gives both sides of an update the replicas that a controller had set at the last refresh, so that
// texts count the running pods. The new side keeps its own if the manifest changes them, or if the workload is
// recreated. scaledTo is 0 for no such controller.
func withScaledReplicas(before, after map[string]any, scaledTo int64, verb overview.Verb) {
	was, wasSet := object.ReplicasOf(before)
	is, isSet := object.ReplicasOf(after)
	if scaledTo == 0 || !wasSet || !isSet {
		return
	}

	// The identity of the pods is immutable in built-in workloads. A StatefulSet that keeps it keeps its replicas, too.
	getsOtherPods := after["apiVersion"] == "apps/v1" && !diff.PodIdentityOf(before).Equal(diff.PodIdentityOf(after))
	isRecreated := verb == overview.Recreated || verb == overview.UpdatedOrRecreated && getsOtherPods

	jsonvalue.SetValueAt(before, object.Replicas, scaledTo)
	if is == was && !isRecreated {
		jsonvalue.SetValueAt(after, object.Replicas, scaledTo)
	}
}

// showScaledReplicas applies [withScaledReplicas] to the changed objects of c.
func (p Preview) showScaledReplicas(c overview.Change) {
	for _, item := range p.Baseline.Prior.Private.Inventory {
		key := item.Key
		verb := c.Entries[key].Verb
		if item.ScaledTo == 0 || c.Before[key] == c.After[key] && verb != overview.Recreated {
			continue
		}

		before, errBefore := object.DecodeCanonical(c.Before[key])
		after, errAfter := object.DecodeCanonical(c.After[key])
		// If the user copies the live replicas into the manifest, that change must stay visible.
		if is, _ := object.ReplicasOf(after); errBefore != nil || errAfter != nil || is == item.ScaledTo {
			continue
		}

		withScaledReplicas(before, after, item.ScaledTo, verb)
		// Decoded JSON can always be encoded.
		c.Before[key], _ = object.EncodeForState(before)
		c.After[key], _ = object.EncodeForState(after)
	}
}
