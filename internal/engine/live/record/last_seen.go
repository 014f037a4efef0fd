package record

// A Proof lets a refresh recognise a live object that was as planned when it was last seen. Its hashes are keyed, and
// also cover the planned text and [Private.Live]. So a proof that is out of date matches nothing.
type Proof struct {
	// Content is a hash of all that a comparison could look at. To check it, a refresh needs no schema.
	Content string `json:"content,omitempty"`
	// Version is a hash of the UID and the resource version. To check it, a refresh needs only the metadata. It is empty
	// if a refresh needs the content for other purposes, too.
	Version string `json:"version,omitempty"`
	// Size is the length of the content in bytes, for a proof with a version.
	Size int `json:"size,omitempty"`
}

// Proofs returns the proofs of the inventory by key.
func (m Private) Proofs() map[string]Proof {
	proofs := make(map[string]Proof, len(m.Inventory))
	for _, item := range m.Inventory {
		proofs[item.Key] = item.Proof
	}
	return proofs
}
