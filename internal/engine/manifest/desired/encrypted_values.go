package desired

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// refuseEncryptedValues returns an error if the values are a file that SOPS has encrypted. No object need show that:
// a template may only hash a password, or take an encrypted false for true.
//
// The values pass if an object gets their checksum, because an application or an operator may then decrypt them.
func refuseEncryptedValues(values map[string]any, manifests []object.Manifest) error {
	checksum, _ := jsonvalue.At(values, "sops", "mac").(string)
	content := maps.Clone(values)
	delete(content, "sops")
	if checksum == "" || !jsonvalue.ContainsText(content, object.HasCiphertext) {
		return nil
	}

	hasChecksum := func(text string) bool { return strings.Contains(text, checksum) }
	for _, manifest := range manifests {
		obj := manifest.Object
		if jsonvalue.ContainsText(obj.Object, hasChecksum) || slices.ContainsFunc(object.SecretData(obj), hasChecksum) {
			return nil
		}
	}
	return &fault.InputError{
		Field: "values",
		Err:   errors.New("the values contain a file that is still encrypted with SOPS. " + spec.DecryptionAdvice),
	}
}
