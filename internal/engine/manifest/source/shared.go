package source

import (
	"context"
	"errors"
	"sync"

	"golang.org/x/sync/singleflight"
)

// shared remembers what was loaded for a key. Concurrent callers wait for the first one, and share
// its error, too. Later ones try again.
type shared[V comparable] struct {
	values  sync.Map
	loading singleflight.Group
}

// lookup returns the remembered value for a key, without loading it.
func (s *shared[V]) lookup(key string) (V, bool) {
	stored, _ := s.values.Load(key)
	value, ok := stored.(V)
	return value, ok
}

// forget drops a value, unless a newer one has replaced it.
func (s *shared[V]) forget(key string, value V) { s.values.CompareAndDelete(key, value) }

// get returns the remembered value for a key, or else calls load. Errors are not remembered.
func (s *shared[V]) get(ctx context.Context, key string, load func() (V, error)) (V, error) {
	for {
		isFirst := false
		loaded, err, _ := s.loading.Do(key, func() (any, error) {
			isFirst = true
			if known, ok := s.lookup(key); ok {
				return known, nil
			}
			value, err := load()
			if err == nil {
				s.values.Store(key, value)
			}
			return value, err
		})
		if err == nil {
			return loaded.(V), nil
		}

		// The caller that ran load may have been interrupted, and this one not. Only then does this one try again.
		if isFirst || ctx.Err() != nil || !errors.Is(err, context.Canceled) {
			var none V
			return none, err
		}
	}
}
