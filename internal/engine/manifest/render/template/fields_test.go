package template

import (
	"strings"
	"testing"
)

func TestMissingFieldsOfTheComponent(t *testing.T) {
	for text, problem := range map[string]string{
		"{{ (component).Generation }}":              `the field "Generation" does not exist. Existing fields: Name, Namespace, Spec, Status`,
		"{{ if (component).Generation }}{{ end }}":  `the field "Generation" does not exist. Existing fields: Name, Namespace, Spec, Status`,
		"{{ (component).Status.Ready }}":            `the field "Ready" does not exist. Existing fields: Revision, LastAttemptedDigest`,
		"{{ (component).Spec.Sticky | default 1 }}": `the field "Sticky" does not exist. Existing fields: Name, Namespace, Path`,
	} {
		if _, err := one(t, map[string]any{}, text); err == nil || !strings.Contains(err.Error(), problem) {
			t.Errorf("%s: got %v, want %q", text, err, problem)
		}
	}
}
