package fields

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// WithPasswords returns the sorted JSON pointers to the unmasked fields that contain a password, by the key of the object.
// former are the texts that are known to have one, although the redactor may no longer find it.
func WithPasswords(stateJSON map[string]string, passwords *redact.Redactor, former map[string]bool) map[string][]string {
	if passwords.Empty() && len(former) == 0 {
		return nil
	}

	found := map[string][]string{}
	for key, text := range stateJSON {
		for at, leaf := range jsonvalue.Leaves(jsonvalue.Object(text)) {
			if value := fmt.Sprint(leaf); !IsMasked(leaf) && (former[value] || passwords.Finds(value)) {
				found[key] = append(found[key], at.Pointer())
			}
		}
		slices.Sort(found[key])
	}
	return found
}

// TextsAt returns the texts of the fields that an earlier result of [WithPasswords] names.
func TextsAt(stateJSON map[string]string, pointers map[string][]string) map[string]bool {
	texts := map[string]bool{}
	for key, ofObject := range pointers {
		content := jsonvalue.Object(stateJSON[key])
		for _, pointer := range ofObject {
			if value, exists := jsonvalue.ValueAt(content, pointer); exists && !IsMasked(value) {
				texts[fmt.Sprint(value)] = true
			}
		}
	}
	return texts
}
