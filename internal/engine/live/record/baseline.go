package record

import "github.com/kubewave/terraform-provider-component/internal/engine/component"

// Baseline is a component as the last apply left it, in the cluster and in Terraform's state.
type Baseline struct {
	Found
	// Prior is nil for a create.
	Prior *Prior
	// newKey is the key of a record that does not exist yet.
	newKey []byte
}

// NewBaseline returns the baseline for one plan.
func NewBaseline(found Found, prior *Prior) Baseline {
	return Baseline{Found: found, Prior: prior, newKey: NewKey()}
}

// HashKey returns the key of the record. If there is no record yet, it is the key that the record
// will have.
func (b Baseline) HashKey() []byte {
	if b.Record != nil {
		return b.Record.Key
	}
	return b.newKey
}

// Inventory returns the inventory of the record. If the record is lost, private state has a copy.
func (b Baseline) Inventory() []Item {
	switch {
	case b.Record != nil:
		return b.Record.Inventory
	case b.Prior != nil:
		return FromPrivate(component.Identity{}, b.Owner, *b.Prior).Inventory
	}
	return nil
}

// Shown returns the objects of prior state.
func (b Baseline) Shown() map[string]string {
	if b.Prior == nil {
		return nil
	}
	return b.Prior.Objects
}

// Moved reports whether prior state is that of another cluster. The plan then creates everything
// in this one.
func (b Baseline) Moved() bool { return b.Prior != nil && b.Prior.Status == StatusClusterChanged }
