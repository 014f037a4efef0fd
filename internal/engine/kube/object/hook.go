package object

// Hook says how an object runs as a Helm hook (helm-charts.md). Renderings share it, so
// copy it before you change it.
type Hook struct {
	// Orders are the positions of the hook among the waves, by the events of the rendered revision.
	Orders map[string]int
	// Weight and KindRank sort the hooks of one position, together with their names.
	Weight, KindRank int
	// InWave means that the hook runs together with the objects of its wave, because its own
	// annotations order it.
	InWave bool
	// Temporary means that the object is deleted after the last hook of its event.
	Temporary bool
	// InPlace means that the object is updated, although it has got the annotation for a recreation. That is for a
	// ServiceAccount, whose recreation would invalidate the tokens of running pods. The annotation stays, because
	// stored digests contain it.
	InPlace bool
	// SharesID means that another object of the chart has the same ID, and the entry in the inventory.
	SharesID bool
	// OnlyUpgrades means that no installation runs the hook.
	OnlyUpgrades bool
	// Inactive means that the hook does not run in this revision. Its object stays as it is.
	Inactive bool
}

// AsInactive returns an inactive copy of the hook.
func (h Hook) AsInactive() *Hook {
	h.Inactive = true
	return &h
}
