package prune

import (
	"fmt"
	"slices"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/left"
)

// KeptData lists the data that stays in the cluster because the plan has not named its loss. It is safe
// for concurrent use.
type KeptData struct {
	mu    sync.Mutex
	lines []string
	// labelled are all objects that the operation has labelled, and selector finds them.
	labelled []object.ID
	selector string
}

// noteLabelled adds an object to the command that finds what has stayed.
func (r *Remover) noteLabelled(id object.ID) {
	k := r.KeptData
	k.mu.Lock()
	defer k.mu.Unlock()

	k.labelled = append(k.labelled, id)
	k.selector = r.Access.OwnerLabels().LeftSelector(r.heir())
}

// Add adds a line for each piece of data.
func (k *KeptData) Add(data ...string) {
	k.mu.Lock()
	defer k.mu.Unlock()

	for _, line := range data {
		k.lines = append(k.lines, " "+line)
	}
}

// Warnings returns a warning with the list, unless that is empty.
func (k *KeptData) Warnings(id component.Identity) []fault.Warning {
	k.mu.Lock()
	defer k.mu.Unlock()

	if len(k.lines) == 0 {
		return nil
	}

	lines := append(slices.Compact(slices.Sorted(slices.Values(k.lines))),
		" The provider deletes data only if the plan has named it. "+
			"A new component adopts those of these objects that are in its manifests. Delete the rest when you no longer need them.")
	return []fault.Warning{{
		Title: fmt.Sprintf("The data of component %s stays in the cluster", id),
		Lines: append(lines, left.Advice(k.selector, k.labelled)...),
	}}
}
