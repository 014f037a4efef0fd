// Package forecast tells the components of a run what the others will do to their cluster. Templates ask the
// cluster at plan, but Terraform applies them after other components have changed the answers.
package forecast

import (
	"context"
	"maps"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Effect is what the apply of one component does to the cluster.
type Effect struct {
	// Component is "namespace/name".
	Component string
	// Objects are the manifests that it writes. nil stands for a deletion.
	Objects map[object.ID]*unstructured.Unstructured
	// Guessed means that the objects are known only at apply, so there can be others.
	Guessed bool
	// Unknown means that there is not even a guess. Any object can appear, and those of Inventory can change.
	Unknown   bool
	Inventory []object.ID
	// FormerCRDs are the CRDs that it changes or deletes, as they were applied.
	FormerCRDs []object.Manifest
}

// Announcement returns what a planned component will do. A guess needs a rendering, so it is only made if somebody asks.
type Announcement func(context.Context) Effect

// Watcher returns the warnings about a planned component that follow from a later announcement.
type Watcher func(context.Context, Announcement) []fault.Warning

// PendingChanges holds the announcements of the components that are planned, but not applied yet. The zero value is
// ready, and safe for concurrent use.
type PendingChanges struct {
	mu        sync.Mutex
	announced map[string]Announcement
	watchers  map[string]Watcher
}

// Announce publishes the effect of a component. It returns the watchers of the other components.
func (p *PendingChanges) Announce(component string, a Announcement) []Watcher {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.announced == nil {
		p.announced = map[string]Announcement{}
	}
	p.announced[component] = a
	return besides(component, p.watchers)
}

// DestroyOf returns the name under which the destroy of a component is announced. It sorts before those of all
// components, so that an object which moves to another one counts as written.
func DestroyOf(component string) string { return "-" + component }

// Withdraw says that a component will do nothing more.
func (p *PendingChanges) Withdraw(component string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.announced, component)
	delete(p.watchers, component)
}

// Others returns the announcements of all other components.
func (p *PendingChanges) Others(component string) []Announcement {
	p.mu.Lock()
	defer p.mu.Unlock()
	return besides(component, p.announced)
}

// Watch is like [PendingChanges.Others]. The watcher is for exactly those announcements that come later.
func (p *PendingChanges) Watch(component string, w Watcher) []Announcement {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.watchers == nil {
		p.watchers = map[string]Watcher{}
	}
	p.watchers[component] = w
	return besides(component, p.announced)
}

func besides[T any](component string, all map[string]T) (others []T) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if name != component {
			others = append(others, all[name])
		}
	}
	return others
}
