package judge

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Cluster is what has happened in a cluster during an apply.
type Cluster interface {
	// Writes returns the successful writes in their order.
	Writes() Writes
	// Read returns an object as it was before the apply, and as it is now.
	Read(id ID) (States, error)
	// List returns the objects of a kind in a namespace, before the apply or now. The ID has no name. A kind that the
	// cluster does not serve has none.
	List(kind ID) ([]States, error)
	// Defaulted returns what the API server would store for an object; nil if it refuses the object.
	Defaulted(object *unstructured.Unstructured) *unstructured.Unstructured
}

// States is an object before and after an apply. A side is nil if the object does not exist.
type States struct {
	Before, After *unstructured.Unstructured
	// Unserved means that its kind no longer exists, so that Before is not known.
	Unserved bool
}

// survives reports whether the object from before the apply is still there, and is not being deleted.
func (s States) survives() bool {
	return s.Before != nil && s.After != nil && s.Before.GetUID() == s.After.GetUID() && s.After.GetDeletionTimestamp() == nil
}

// Effect is what a write does.
type Effect int

// The effects.
const (
	Updates Effect = iota
	Creates
	Deletes
)

// Write is a request that has changed an object.
type Write struct {
	ID     ID
	Effect Effect
	// ByOthers means that the provider has not sent it.
	ByOthers bool
}

// Writes are in the order of the audit log.
type Writes []Write

// on returns the provider's writes of an object.
func (all Writes) on(id ID) Writes {
	return slices.DeleteFunc(slices.Clone(all), func(w Write) bool { return w.ByOthers || !w.ID.is(id) })
}

// lastIndex returns the position of the provider's last write of an object; -1 if there is none.
func (all Writes) lastIndex(id ID) int {
	for i, w := range slices.Backward(all) {
		if !w.ByOthers && w.ID.is(id) {
			return i
		}
	}
	return -1
}

// have reports whether one of the writes has an effect.
func (all Writes) have(effect Effect) bool {
	return slices.ContainsFunc(all, func(w Write) bool { return w.Effect == effect })
}

// editedByOthers reports whether somebody else has written an object.
func (all Writes) editedByOthers(id ID) bool {
	return slices.ContainsFunc(all, func(w Write) bool { return w.ByOthers && w.ID.is(id) })
}

// objects returns the objects that the provider has written.
func (all Writes) objects() (ids []ID) {
	for _, w := range all {
		if !w.ByOthers && !slices.Contains(ids, w.ID) {
			ids = append(ids, w.ID)
		}
	}
	return ids
}

// mark returns the value of one of the provider's annotations, under any prefix. The object can be nil.
func mark(object *unstructured.Unstructured, name string) string {
	if object == nil {
		return ""
	}
	for key, value := range object.GetAnnotations() {
		if strings.HasSuffix(key, "/"+name) {
			return value
		}
	}
	return ""
}
