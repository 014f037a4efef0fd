package record

import (
	"cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// MaskedHashes recognise the masked values that were applied to one object. The zero value recognises none.
type MaskedHashes struct {
	key    []byte
	values map[string]MaskedValue
}

// MaskedHashes returns the hashes of the object with a key, as they were before the running apply.
func (b Baseline) MaskedHashes(key string) MaskedHashes {
	// Initial is only set while an apply plans again, and has already changed Record.
	rec := cmp.Or(b.Initial, b.Record)
	if rec == nil {
		// The component is new, or its record is lost.
		return MaskedHashes{}
	}
	return MaskedHashes{key: rec.Key, values: rec.MaskedValues[key]}
}

// Match reports whether the text of a value is what was applied at a JSON pointer into [Item.Sent]. It is false
// if no masked value was applied there.
func (h MaskedHashes) Match(item *Item, pointer, text string) bool {
	for planned, value := range h.values {
		// The hashes are stored by the pointers into the manifest, whose lists can have items that were not sent.
		if item.LivePointer(planned) == pointer {
			// Sent is only set if the cluster got something else than the value of the manifest.
			return object.KeyedHash(h.key, text) == cmp.Or(value.Sent, value.Hash)
		}
	}
	return false
}
