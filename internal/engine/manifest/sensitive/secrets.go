package sensitive

import (
	"context"
	"fmt"
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// secretLeaves returns the JSON pointers of the fields that derive from secret values. An alternative is the input
// with placeholders for all secret values, or only for the write-only ones. Each gets an entry in found,
// with the fields that differ in its rendering. problems are about objects whose names contain a secret.
func (r *Renderer) secretLeaves(
	ctx context.Context, in spec.Input, out *spec.Output,
) (found []map[object.ID][]string, problems []error) {
	for i, alternative := range in.Secrets.Alternatives {
		search := &placeholderSearch{
			renderer:         &r.plain,
			in:               in,
			out:              out,
			withPlaceholders: alternative.Values,
			variant:          spec.VariantAt(i),
		}
		found = append(found, search.findSecretFields(ctx))

		// This alternative replaces all secret values, so the other one would only repeat its errors and notes.
		if search.variant == spec.WithoutSecrets {
			problems = search.secretNameErrors()
			out.Notes = append(out.Notes, search.notes()...)
		}
	}
	return found, problems
}

// decryptedLeaves returns the fields of objects that contain texts of encrypted files.
func decryptedLeaves(in spec.Input, out *spec.Output) map[object.ID][]string {
	if len(in.Secrets.Decrypted) == 0 {
		return nil
	}

	found := map[object.ID][]string{}
	secrets := redact.New(in.Secrets.Decrypted)
	for _, manifest := range out.All() {
		if pointers := pointersToSecrets(manifest.Object.Object, "", secrets); len(pointers) > 0 {
			found[manifest.ID()] = pointers
		}
	}
	return found
}

// pointersToSecrets returns the JSON pointers to the leaves that contain a secret text. at is the pointer of value.
// If a key contains one, the whole map counts, because a key cannot be masked on its own.
//
// It omits what identifies an object and so cannot be masked: its root, metadata, apiVersion, kind, name and namespace.
func pointersToSecrets(value any, at string, secrets *redact.Redactor) []string {
	switch v := value.(type) {
	case map[string]any:
		var found []string
		for key, item := range v {
			if secrets.HoldsPart(key) && !spec.IsIdentity(at) {
				return []string{at}
			}
			found = append(found, pointersToSecrets(item, at+"/"+jsonvalue.Escape(key), secrets)...)
		}
		return found
	case []any:
		var found []string
		for i, item := range v {
			found = append(found, pointersToSecrets(item, at+"/"+strconv.Itoa(i), secrets)...)
		}
		return found
	case nil, bool:
		return nil // They are never masked.
	}

	if secrets.Holds(fmt.Sprint(value)) && !spec.IsIdentity(at) {
		return []string{at}
	}
	return nil
}
