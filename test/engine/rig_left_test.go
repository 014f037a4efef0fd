package engine_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// onlyMarksAsLeft reports whether a write sets or removes the label left-by of the object that was read. Beside that, it
// may only say which component has released the object.
func (w sentRequest) onlyMarksAsLeft() bool {
	var patch struct {
		Metadata struct {
			UID                 string
			Labels, Annotations map[string]string
		}
	}
	decoder := json.NewDecoder(strings.NewReader(string(w.body)))
	decoder.DisallowUnknownFields()
	if decoder.Decode(&patch) != nil || patch.Metadata.UID == "" {
		return false
	}

	for key, value := range patch.Metadata.Annotations {
		if !strings.HasSuffix(key, "/owner-id") || !strings.HasPrefix(value, "released by ") {
			return false
		}
	}
	labels := slices.Collect(maps.Keys(patch.Metadata.Labels))
	return len(labels) == 1 && strings.HasSuffix(labels[0], "/left-by")
}

// knownWorkload is an object of a component, as it is before or after an operation.
type knownWorkload struct {
	id      object.ID
	content map[string]any
}

func workloadsOf(inventory []record.Item) (all []knownWorkload) {
	for _, item := range inventory {
		if strings.Contains(item.Planned, `"containers"`) {
			content, _ := object.DecodeCanonical(item.Planned)
			all = append(all, knownWorkload{item.ID, content})
		}
	}
	return all
}

// uses reports whether a write is for something that the workload's pods name or mount.
func (k knownWorkload) uses(w sentRequest) bool {
	obj := &unstructured.Unstructured{Object: map[string]any{"spec": k.content["spec"]}}
	obj.SetGroupVersionKind(k.id.GroupKind().WithVersion("v1"))
	obj.SetNamespace(k.id.Namespace)
	pvc := claimOf(w)
	return slices.ContainsFunc(object.NeededByPods(obj), w.isFor) || w.isFor(pvc) && loss.MountsOf(k.id, k.content).Cover(pvc)
}

// marksWhatWorkloadsUse reports whether a write only follows the use of an object by the component's objects. That
// happens when these are written or deleted, whatever the wave of the object.
func (o *orderRules) marksWhatWorkloadsUse(rec *record.Record, w sentRequest) bool {
	uses := func(k knownWorkload) bool { return k.uses(w) }
	isBorrowed := func(b record.Borrowed) bool {
		return w.isFor(b.ID) || w.isFor(claimOf(w)) && b.Covers(claimOf(w))
	}
	isRoot := func(item record.Item) bool {
		_, group, _ := strings.Cut(w.name, ".")
		return w.isFor(object.ID{Kind: "Namespace", Name: item.ID.Namespace}) ||
			group == item.ID.Group && w.isFor(object.ID{Group: object.CRDKind.Group, Kind: object.CRDKind.Kind, Name: w.name})
	}
	isUsed := slices.ContainsFunc(slices.Concat(o.workloads, workloadsOf(rec.Inventory)), uses)
	return w.onlyMarksAsLeft() && (isUsed || slices.ContainsFunc(rec.Borrowed, isBorrowed) || slices.ContainsFunc(rec.Inventory, isRoot))
}

// claimOf returns the PVC with the name of a request's object.
func claimOf(w sentRequest) object.ID {
	return object.ID{Kind: object.PVCKind.Kind, Namespace: w.namespace, Name: w.name}
}

// isUnowned reports whether an object lacks the label of an owner. It may have that of a former one.
func (r *rig) isUnowned(id string) bool {
	r.Helper()
	return r.mustLive(id).GetLabels()["terraform-provider-component/owner-id"] == ""
}

const gadgetTypeID = "CustomResourceDefinition.apiextensions.k8s.io/gadgets.GROUP"
