package record

// LastSeen lets a refresh recognise a live object in which an earlier refresh or apply has found no drift. Its hashes
// are keyed, and also cover the planned JSON and [Private.Live]. So they match nothing once they are out of date.
type LastSeen struct {
	// Content is a hash of all that a comparison could look at. To check it, a refresh needs no schema.
	Content string `json:"content,omitempty"`
	// Version is a hash of the UID and the resource version. To check it, a refresh needs only the metadata. Only
	// CRDs and ConfigMaps have it, because they can be large, and a refresh does nothing but compare them.
	Version string `json:"version,omitempty"`
	// Size is the length of the content in bytes; zero without a version.
	Size int `json:"size,omitempty"`
}

// LastSeen returns [PrivateItem.LastSeen] for each object, by key.
func (p Private) LastSeen() map[string]LastSeen {
	all := make(map[string]LastSeen, len(p.Inventory))
	for _, item := range p.Inventory {
		all[item.Key] = item.LastSeen
	}
	return all
}
