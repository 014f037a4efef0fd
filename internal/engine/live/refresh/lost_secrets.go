package refresh

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// findLostSecrets returns the keys of the missing Secrets whose passwords the data in the component's PVCs may need.
// It is only for a component whose record is lost, because the record has the generated passwords, too.
func (r *refresher) findLostSecrets(ctx context.Context) ([]string, error) {
	if !HasPVCs(r.in.Record.Inventory) {
		return nil, nil
	}

	var lost []string
	for _, item := range r.in.Record.Inventory {
		// An object with JSON in the refreshed state is not missing.
		if r.result.StateJSON[item.Key] != "" || !mayHavePassword(item, r.in.Access.Options.AnnotationPrefix) {
			continue
		}

		// A Secret that the user has created by hand lacks the component's label, so the refresh has not listed it.
		exists, err := r.exists(ctx, item, nil)
		if err != nil {
			return nil, err
		}
		if !exists {
			lost = append(lost, item.Key)
		}
	}

	slices.Sort(lost)
	return lost, nil
}

// mayHavePassword reports whether an object is a lasting Secret of the component, with data in its manifest.
func mayHavePassword(item record.Item, annotationPrefix string) bool {
	if item.ID.GroupKind() != object.SecretKind || item.OwnedByOthers || item.Postponed {
		return false
	}
	if item.Planned == "" {
		// After "apply -refresh-only", the state no longer has the manifest of a missing object. A hook may be
		// missing only because of hook-succeeded.
		return !item.Hook
	}

	content, _ := object.DecodeCanonical(item.Planned) // Unreadable JSON has no data.
	secret := unstructured.Unstructured{Object: content}

	// The apply itself deletes an object with a purge order, which every hook with hook-succeeded has.
	_, purgeOrder := object.Annotation(secret.GetAnnotations(), annotationPrefix, "purge-order")
	return purgeOrder == "" && (content["data"] != nil || content["stringData"] != nil)
}

// lostSecretsWarning returns the warning for a restore that has left out the Secrets, and with them the record.
func lostSecretsWarning(id component.Identity, recordKey string, secrets []string) fault.Warning {
	count := len(secrets)
	heading := fmt.Sprintf(" Its record %s no longer exists, and neither %s:",
		recordKey, phrase.Plural(count, "does this Secret", "do these Secrets"))

	warning := RestoreFirst(fault.Warning{
		Title: fmt.Sprintf("Component %s has lost %s", id, phrase.Counted(count, "Secret", "Secrets")),
		Lines: append([]string{heading}, phrase.Indented("   ", secrets)...),
	})
	warning.Lines = append(warning.Lines,
		" If the backup has no Secrets, create them with their former passwords before you apply.")
	return warning
}
