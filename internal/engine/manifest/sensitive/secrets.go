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

// secretLeaves returns the fields of objects that derive from secret values, for each alternative.
// They are the fields that differ in the rendering of the alternative.
func (r *Renderer) secretLeaves(
	ctx context.Context, in spec.Input, out *spec.Output,
) (found []map[object.ID][]string, problems []error) {
	for i, alternative := range in.Secrets.Alternatives {
		hidden := &placeholderSearch{renderer: &r.plain, in: in, out: out, hidden: alternative.Values, variant: spec.VariantAt(i)}
		found = append(found, hidden.differing(ctx))
		if hidden.variant == spec.WithoutSecrets {
			problems = hidden.secretNames()
			out.Notes = append(out.Notes, hidden.notes()...)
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
		if pointers := holding(manifest.Object.Object, "", secrets); len(pointers) > 0 {
			found[manifest.ID()] = pointers
		}
	}
	return found
}

// holding returns the pointers to leaves that contain a secret text, and to maps with such a key.
func holding(value any, at string, secrets *redact.Redactor) []string {
	switch v := value.(type) {
	case map[string]any:
		var found []string
		for key, item := range v {
			if secrets.HoldsPart(key) && !spec.IsIdentity(at) {
				return []string{at}
			}
			found = append(found, holding(item, at+"/"+jsonvalue.Escape(key), secrets)...)
		}
		return found
	case []any:
		var found []string
		for i, item := range v {
			found = append(found, holding(item, at+"/"+strconv.Itoa(i), secrets)...)
		}
		return found
	case nil, bool:
		return nil
	}
	if secrets.Holds(fmt.Sprint(value)) && !spec.IsIdentity(at) {
		return []string{at}
	}
	return nil
}
