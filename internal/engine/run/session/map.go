package session

import (
	"iter"
	"sync"
)

// Map is a [sync.Map] with types.
type Map[K comparable, V any] struct {
	entries sync.Map
	// building has a channel for each running build, which is closed at its end.
	building sync.Map
}

// Load returns the value of a key, and whether there is one.
func (m *Map[K, V]) Load(key K) (V, bool) {
	found, ok := m.entries.Load(key)
	value, _ := found.(V)
	return value, ok
}

// Store sets the value of a key.
func (m *Map[K, V]) Store(key K, value V) { m.entries.Store(key, value) }

// Delete removes a key.
func (m *Map[K, V]) Delete(key K) { m.entries.Delete(key) }

// LoadOrMake returns the value of a key, and calls build if there is none yet. Concurrent callers
// wait for the first one, and all get the same value. Errors are neither remembered nor shared.
func (m *Map[K, V]) LoadOrMake(key K, build func() (V, error)) (V, error) {
	done := make(chan struct{})
	running, otherIsBuilding := m.building.LoadOrStore(key, done)
	if otherIsBuilding {
		<-running.(chan struct{})
	} else {
		defer close(done)
		defer m.building.Delete(key)
	}

	if value, ok := m.Load(key); ok {
		return value, nil
	}
	value, err := build()
	if err != nil {
		return value, err
	}

	// If the first build has failed, all callers that waited for it build at the same time. The first result wins.
	first, _ := m.entries.LoadOrStore(key, value)
	return first.(V), nil
}

// All returns the keys with their values, in no particular order.
func (m *Map[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		m.entries.Range(func(key, value any) bool { return yield(key.(K), value.(V)) })
	}
}
