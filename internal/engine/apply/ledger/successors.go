package ledger

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// PendingRecreations returns copies of the StatefulSets that are being recreated. From then on, all messages mask
// their secret values, because the configuration may no longer contain them.
func (l *Ledger) PendingRecreations() map[object.ID]*unstructured.Unstructured {
	l.mu.Lock()
	defer l.mu.Unlock()

	all := map[object.ID]*unstructured.Unstructured{}
	for _, successor := range l.record.PendingRecreations {
		all[object.IDOf(successor.Object)] = successor.Object.DeepCopy()
		for _, pointer := range successor.Masked {
			if value, has := jsonvalue.ValueAt(successor.Object.Object, pointer); has {
				l.access.Secrets.AddChoices(value)
			}
		}
	}
	return all
}

// SetSuccessor records the object that is to be created in place of a StatefulSet. If the apply is killed between the
// deletion and the create, the next run can finish the recreation. nil removes the object.
func (l *Ledger) SetSuccessor(id object.ID, obj *unstructured.Unstructured) {
	l.mu.Lock()
	defer l.mu.Unlock()

	hasSameID := func(old record.Successor) bool { return object.IDOf(old.Object) == id }
	l.record.PendingRecreations = slices.DeleteFunc(slices.Clone(l.record.PendingRecreations), hasSameID)
	if obj == nil {
		return
	}

	successor := record.Successor{Object: obj}
	if item := l.item(id); item != nil {
		// The object is stored with its secret values. These pointers tell a later run which ones they are.
		successor.Masked = l.record.LiveMasks(item.Key, obj.Object)
	}
	l.record.PendingRecreations = append(l.record.PendingRecreations, successor)
}
