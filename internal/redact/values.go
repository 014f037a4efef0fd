package redact

import "slices"

// Values returns a copy of some values in which credentials are masked, and all values that contain a
// sensitive text.
func (r *Redactor) Values(values map[string]any) map[string]any {
	masked, _ := r.mask(values, Credentials(values)).(map[string]any)
	return masked
}

func (r *Redactor) mask(value any, credentials []string) any {
	switch v := value.(type) {
	case map[string]any:
		copied := make(map[string]any, len(v))
		for key, item := range v {
			copied[key] = r.mask(item, credentials)
		}
		return copied
	case []any:
		copied := make([]any, len(v))
		for i, item := range v {
			copied[i] = r.mask(item, credentials)
		}
		return copied
	case nil, bool:
		return value
	}
	if text := textOf(value); text != "" && (slices.Contains(credentials, text) || r.Finds(text)) {
		return Redacted
	}
	return value
}
