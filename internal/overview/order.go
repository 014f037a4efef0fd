package overview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Order has a line for each wave in which objects change. A wave is a set of objects that are applied together, and are
// ready before the next wave begins. Order is empty if it is of no interest.
type Order []string

const orderTitle = "Order:"

// Write is an object that an apply writes in a wave. Waves count from 1.
type Write struct {
	Key  string
	Wave int
	// PurgedAfter is the wave after which the object is deleted; 0 if it stays.
	PurgedAfter int
}

// OrderOf returns the order of some writes. total counts all waves of the component.
func (c Change) OrderOf(writes []Write, total int) Order {
	sorted := slices.SortedFunc(slices.Values(writes), func(a, b Write) int {
		return cmp.Or(a.Wave-b.Wave, a.rank()-b.rank(), strings.Compare(a.Key, b.Key))
	})

	var waves orderedGroups[int]
	for _, write := range sorted {
		name := c.shortName(write.Key)
		if write.PurgedAfter == write.Wave {
			name += " (then deleted)"
		} else if write.PurgedAfter != 0 {
			name += fmt.Sprintf(" (deleted after wave %d)", write.PurgedAfter)
		}
		waves.add(write.Wave, name)
	}

	var order Order
	for _, wave := range waves.keys {
		title := fmt.Sprintf("wave %d of %d: ", wave, total)
		order = append(order, title+joinFitting(waves.values[wave], itemWidth-len(title)))
	}
	return order
}

// rank puts the objects that the apply deletes again first, and then workloads. A long line names only its first
// objects, and counts the others.
func (w Write) rank() int {
	switch {
	case w.PurgedAfter != 0:
		return 0
	case isWorkload(w.Key):
		return 1
	}
	return 2
}
