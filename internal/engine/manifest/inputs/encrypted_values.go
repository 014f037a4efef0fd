package inputs

import "github.com/kubewave/terraform-provider-component/internal/jsonvalue"

// isEncrypted reports whether the values of a file have the metadata of SOPS. A chart may also have values called "sops".
func isEncrypted(values map[string]any) bool {
	return jsonvalue.At(values, "sops", "mac") != nil || jsonvalue.At(values, "sops", "lastmodified") != nil
}

// decryptedLayers returns the layers of a file that SOPS has encrypted, perhaps only in parts. A leaf is secret unless
// the stored file shows it in the same place.
//
// The first layer has what anybody may see. The second repeats that among the secrets, because a list can mix both.
func decryptedLayers(values, stored map[string]any) []layer {
	encrypted := jsonvalue.MapAt(values, func(at jsonvalue.Path, leaf any) any {
		if storedLeaf, _ := jsonvalue.ValueAt(stored, at.Pointer()); storedLeaf == leaf {
			return nil
		}
		return leaf
	}).(map[string]any)
	public, _ := withoutEncrypted(values, encrypted).(map[string]any)
	return []layer{{values: public}, {values: values, encrypted: encrypted, secret: true}}
}

// withoutEncrypted removes the leaves that are not nil in encrypted, which has the same shape. It returns nil if
// nothing is left. Items of a list become nil, so that the others keep their indexes.
func withoutEncrypted(value, encrypted any) any {
	switch v := value.(type) {
	case map[string]any:
		kept := map[string]any{}
		for key, item := range v {
			rest := withoutEncrypted(item, jsonvalue.At(encrypted, key))
			if rest != nil || item == nil {
				kept[key] = rest
			}
		}
		if len(kept) == 0 && len(v) > 0 {
			return nil
		}
		return kept
	case []any:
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
