// Package forecast tells the components of a run what the others will do to their cluster. Templates ask the
// cluster at plan, but Terraform applies them after other components have changed the answers.
//
// Package trial, plan/peers.go and plan/revision/discovery.go decide what templates see of these changes.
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
	// Objects are the manifests that the apply writes. nil stands for an object that it deletes.
	Objects map[object.ID]*unstructured.Unstructured
	// Guessed means that some values of the component are unknown, and Objects were rendered with placeholders. The
	// real values may switch on further objects.
	Guessed bool
	// Unknown means that there is not even a guess, as when the version of the chart is unknown. The apply may create
	// any object, and change those of Inventory, which the component has today.
	Unknown   bool
	Inventory []object.ID
	// FormerCRDs are the CRDs that the apply changes or deletes, as they were last applied. They tell which API
	// versions an operator's upgrade stops serving.
	FormerCRDs []object.Manifest
}

// Announcement returns what a planned component will do. It is a function because a component with unknown values
// must be rendered to guess that, and most runs have no chart that asks.
type Announcement func(context.Context) Effect

// Watcher returns the warnings about a component that Terraform has planned too early: a later plan announces a kind
// or an object that its templates ask for.
type Watcher func(context.Context, Announcement) []fault.Warning

// PendingChanges holds the announcements of the components that are planned, but not applied yet. The zero value is
// ready, and safe for concurrent use.
type PendingChanges struct {
	mu        sync.Mutex
	announced map[string]Announcement
	watchers  map[string]Watcher
}

// Announce publishes the effect of a component. It returns the watchers of the components that were planned before,
// so that the caller can print their warnings.
func (p *PendingChanges) Announce(component string, a Announcement) []Watcher {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.announced == nil {
		p.announced = map[string]Announcement{}
	}
	p.announced[component] = a
	return valuesExcept(component, p.watchers)
}

// DestroyOf returns the name under which the destroy of a component is announced. A user may remove one component,
// and move its ConfigMap to another. The name sorts before those of all components, so that the ConfigMap counts as
// written, not as deleted.
func DestroyOf(component string) string { return "-" + component }

// Withdraw says that a component will do nothing more, because it has been applied, or its plan is empty or has
// failed.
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
	return valuesExcept(component, p.announced)
}

// Watch is like [PendingChanges.Others], and also registers a watcher for the announcements that come later.
// Terraform plans components in parallel. So both happen in one step, and no announcement is missed or counted twice.
func (p *PendingChanges) Watch(component string, w Watcher) []Announcement {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.watchers == nil {
		p.watchers = map[string]Watcher{}
	}
	p.watchers[component] = w
	return valuesExcept(component, p.announced)
}

// valuesExcept returns the values of all other components, in the order of their names.
func valuesExcept[T any](component string, all map[string]T) (others []T) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if name != component {
			others = append(others, all[name])
		}
	}
	return others
}
