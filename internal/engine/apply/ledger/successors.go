package ledger

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Recreating returns the StatefulSets that have a [record.Successor].
func (l *Ledger) Recreating() []object.ID {
	l.mu.Lock()
	defer l.mu.Unlock()
	var ids []object.ID
	for _, successor := range l.record.Successors {
		ids = append(ids, object.IDOf(successor.Object))
	}
	return ids
}

// SuccessorOf returns a copy of the successor of a StatefulSet; nil if it has none. It masks the secret
// values of the successor in all messages, because the configuration may no longer contain them.
func (l *Ledger) SuccessorOf(id object.ID) *unstructured.Unstructured {
	l.mu.Lock()
	defer l.mu.Unlock()
	at := slices.IndexFunc(l.record.Successors, succeeds(id))
	if at < 0 {
		return nil
	}
	successor := l.record.Successors[at]
	for _, pointer := range successor.Masked {
		if value, has := object.ValueAt(successor.Object.Object, pointer); has {
			l.access.Secrets.AddChoices(value)
		}
	}
	return successor.Object.DeepCopy()
}

// SetSuccessor enters the successor of a StatefulSet. nil removes it.
func (l *Ledger) SetSuccessor(id object.ID, obj *unstructured.Unstructured) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.record.Successors = slices.DeleteFunc(slices.Clone(l.record.Successors), succeeds(id))
	if obj == nil {
		return
	}
	successor := record.Successor{Object: obj}
	if item := l.item(id); item != nil {
		successor.Masked = slices.Sorted(maps.Keys(l.record.Leaves[item.Key]))
	}
	l.record.Successors = append(l.record.Successors, successor)
}

func succeeds(id object.ID) func(record.Successor) bool {
	return func(successor record.Successor) bool { return object.IDOf(successor.Object) == id }
}
