package inputs

import "github.com/kubewave/terraform-provider-component/internal/jsonvalue"

// isEncrypted reports whether the values of a file have the metadata of SOPS. The key "sops" alone does not prove
// that, because a chart may have values of that name.
func isEncrypted(values map[string]any) bool {
	return jsonvalue.At(values, "sops", "mac") != nil || jsonvalue.At(values, "sops", "lastmodified") != nil
}

// decryptedLayers returns the layers of a values file that SOPS has encrypted, perhaps only in parts. values is the
// decrypted content, and stored the content as the source has it.
func decryptedLayers(values, stored map[string]any) []layer {
	// A leaf is secret unless the stored file shows it in the same place. encrypted has nil for the others.
	encrypted := jsonvalue.MapAt(values, func(at jsonvalue.Path, leaf any) any {
		if storedLeaf, _ := jsonvalue.ValueAt(stored, at.Pointer()); storedLeaf == leaf {
			return nil
		}
		return leaf
	}).(map[string]any)

	// The first layer has only the public values. The second has the whole file instead of only its secrets, because a
	// merge replaces a list as a whole, and a list can have both public and secret items.
	public, _ := withoutEncrypted(values, encrypted).(map[string]any)
	return []layer{{values: public}, {values: values, encrypted: encrypted, secret: true}}
}

// withoutEncrypted returns value without its secret leaves, which are those that are not nil in encrypted. Both have
// the same shape. It returns nil if nothing is left.
func withoutEncrypted(value, encrypted any) any {
	switch v := value.(type) {
	case map[string]any:
		kept := map[string]any{}
		for key, item := range v {
			// A null that the user has written stays, because it removes a default of the chart.
			rest := withoutEncrypted(item, jsonvalue.At(encrypted, key))
			if rest != nil || item == nil {
				kept[key] = rest
			}
		}
		if len(kept) == 0 && len(v) > 0 {
			return nil // The map had only secrets. One that was written as {} stays.
		}
		return kept
	case []any:
		// Secret items become nil, so that the others keep their indexes.
		kept := make([]any, len(v))
		for i, item := range v {
			kept[i] = withoutEncrypted(item, jsonvalue.Items(encrypted)[i])
		}
		return kept
	}

	if encrypted != nil {
		return nil
	}
	return value
}
