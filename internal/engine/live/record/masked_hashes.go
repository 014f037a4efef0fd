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
	rec := cmp.Or(b.Initial, b.Record)
	if rec == nil {
		return MaskedHashes{}
	}
	return MaskedHashes{key: rec.Key, values: rec.MaskedValues[key]}
}

// Match reports whether the text of a value is what was applied at a JSON pointer into [Item.Sent].
func (h MaskedHashes) Match(item *Item, pointer, text string) bool {
	for planned, value := range h.values {
		if item.LivePointer(planned) == pointer {
			return object.KeyedHash(h.key, text) == cmp.Or(value.Sent, value.Hash)
		}
	}
	return false
}
