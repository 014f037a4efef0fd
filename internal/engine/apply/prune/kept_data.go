package prune

import (
	"fmt"
	"slices"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// KeptData lists the data that stays in the cluster because the plan has not named its loss. It is safe
// for concurrent use.
type KeptData struct {
	mu    sync.Mutex
	lines []string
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

	return []fault.Warning{{
		Title: fmt.Sprintf("The data of component %s stays in the cluster", id),
		Lines: append(slices.Compact(slices.Sorted(slices.Values(k.lines))),
			" The provider deletes data only if the plan has named it. "+
				"A new component adopts those of these objects that are in its manifests. Delete the rest when you no longer need them."),
	}}
}
