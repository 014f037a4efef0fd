package apply

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// refuseToLosePasswords fails a replacement if the record may have the last copy of a password for the component's
// volumes. The deletion removes the record, and the create can only read values from the Secrets that stay.
func (d *deletion) refuseToLosePasswords(ctx context.Context, owned observe.LiveObjects) error {
	rec := d.ledger.Record()
	switch {
	case d.Approved != nil, !d.fates.HaveVolumes(), generated.AreInSecrets(rec.Generated, owned):
		return nil
	case d.Replanned:
		// With create_before_destroy, the create is over. A refusal would only leave the instance deposed.
		return nil
	case !record.IsComplete(rec):
		// A failed create may not have written its Secrets yet, and a failed deletion may have removed them.
		return nil
	}

	live := observe.LiveObjects{}
	maps.Copy(live, owned)
	var problems []error
	for _, item := range rec.Inventory {
		keys := appliedSecretKeys(item)
		if len(keys) == 0 {
			continue
		}

		secret := owned[item.ID]
		if secret == nil {
			// A Secret that the user has restored by hand lacks the ownership label.
			var err error
			if secret, err = observe.GetItem(ctx, d.access, &item); err != nil {
				return err
			}
		}
		if secret != nil {
			live[item.ID] = secret
		}
		problems = append(problems, d.checkSecretIsWhole(item.ID, secret, keys))
	}

	if generated.AreInSecrets(rec.Generated, live) {
		return nil
	}
	// A value can also be in no Secret because a template has transformed it. That alone is no problem.
	return errors.Join(problems...)
}

// appliedSecretKeys returns the sorted keys that the component has written to a Secret, and that should still exist. It
// returns none for other objects.
func appliedSecretKeys(item record.Item) []string {
	isLeaving := item.Postponed || item.Phase == record.DeletionScheduled || item.Phase == record.ItemDeleting
	if item.ID.GroupKind() != object.SecretKind || item.OwnedByOthers || item.Hook || item.Purged() || isLeaving {
		return nil
	}

	planned, _ := object.DecodeCanonical(item.Planned) // It is empty until the Secret is applied.
	data, _ := planned["data"].(map[string]any)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(data)), func(key string) bool {
		return fields.IsWithin("/data/"+key, item.Ignored)
	})
}

// checkSecretIsWhole returns an error if a Secret is nil, or lacks one of its keys.
func (d *deletion) checkSecretIsWhole(id object.ID, secret *unstructured.Unstructured, keys []string) error {
	damage := "it no longer exists"
	if secret != nil {
		data := object.DataOf(secret)
		keys = slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
			_, exists := data[key]
			return exists
		})

		owner := d.access.OwnerLabels().OwnerOf(secret).Hash
		hasOtherOwner := owner != "" && owner != d.owner.Hash
		if len(keys) == 0 || hasOtherOwner {
			return nil
		}
		damage = fmt.Sprintf("it lacks the %s %s", phrase.Plural(len(keys), "key", "keys"), phrase.Listed(keys))
	}

	return &fault.ObjectError{
		ID:    id,
		Title: "A replacement could lose a generated password",
		Err: fmt.Errorf("%s. The volumes of component %s may need a password that only its record still has. "+
			"A replacement would delete that record, so nothing was deleted", damage, d.Identity),
		Advice: "To restore the Secret, apply without -replace, and with the component's former name, namespace and cluster. " +
			"If the resource is tainted, run terraform untaint first. You can also restore the Secret by hand. " +
			"Then replace the component.",
	}
}
