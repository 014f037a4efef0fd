package inputs

import (
	"reflect"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// PublicValues returns the values that anybody may see. It omits secret inputs together with their
// keys, and masks the values that they override.
func (in *Set) PublicValues(secrets *redact.Redactor) map[string]any {
	if in == nil || len(in.public) == 0 {
		return nil // The inputs were not read, or there are no public values.
	}

	redacted := secrets.Values(in.public)
	for at, leaf := range jsonvalue.Leaves(in.public) {
		pointer := at.Pointer()
		// If the merged values have something else here, a secret input has overridden this one. A nil leaf has no value
		// to mask: it is a null, or only pads a list up to an assigned index.
		used, _ := jsonvalue.ValueAt(in.Values, pointer)
		if leaf != nil && !reflect.DeepEqual(used, leaf) {
			jsonvalue.SetValueAt(redacted, pointer, redact.Redacted)
		}
	}
	return redacted
}

// HasSecrets reports whether an input is secret, or has a key that suggests a secret, such as "password".
// in may be nil.
func (in *Set) HasSecrets() bool {
	return in != nil && (len(in.Sensitive) > 0 || len(redact.Credentials(in.Values)) > 0)
}
