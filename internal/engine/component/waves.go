package component

import "slices"

// Waves are the apply-orders of a component's waves, in ascending order. Plans, progress and errors number a wave
// by its position here, whichever objects an apply changes.
type Waves []int

// With returns the waves including one for an apply-order. It does not change w.
func (w Waves) With(order int) Waves {
	at, found := slices.BinarySearch(w, order)
	if found {
		return w
	}
	return slices.Insert(slices.Clone(w), at, order)
}

// Number returns the position of the last wave up to an apply-order, from 1. It is 0 if all waves are later.
func (w Waves) Number(order int) int {
	// The index at which order+1 would be inserted is the number of waves up to order.
	number, _ := slices.BinarySearch(w, order+1)
	return number
}

// JoinsWave reports whether an object is applied in a wave. Helm hooks run between the waves, unless annotations
// order them. needed means that another object depends on this one.
func (w *Want) JoinsWave(needed bool) bool { return w.Hook == nil || w.Hook.InWave || needed }
