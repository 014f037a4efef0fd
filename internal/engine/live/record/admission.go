package record

import (
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// foreignMetadata has the labels and annotations that others have given a Secret of the provider. Each write keeps
// them, because admission may demand them.
type foreignMetadata struct{ labels, annotations map[string]string }

// foreignMetadataOf returns the labels and annotations of a live Secret, without those that the provider writes.
func foreignMetadataOf(secret *unstructured.Unstructured) foreignMetadata {
	found := foreignMetadata{secret.GetLabels(), secret.GetAnnotations()}
	isOurs := func(key, _ string) bool { return key == managedByLabel || strings.HasPrefix(key, managedBy+"/") }
	maps.DeleteFunc(found.labels, isOurs)
	maps.DeleteFunc(found.annotations, isOurs)

	// After a restore with kubectl apply, this annotation has a copy of the record, with its former passwords.
	delete(found.annotations, object.LastAppliedAnnotation)
	return found
}

// merged returns the entries of both maps, and changes neither. If both have a key, own wins.
func merged(foreign, own map[string]string) map[string]string {
	if len(foreign) == 0 {
		return own
	}
	all := maps.Clone(foreign)
	maps.Copy(all, own)
	return all
}

// CopyForeignMetadata gives the backup the labels and annotations that others have given the record.
func (s *BackupStore) CopyForeignMetadata(record *Store) { s.foreign = record.foreign }

// writeError returns the error of a failed write of one of the store's Secrets. It adds advice if admission is
// the cause, because the user has no manifest of that Secret to correct.
func (s *secretStore) writeError(name string, err error) error {
	secret := fmt.Sprintf("%s Secret/%s/%s", s.noun, s.namespace, name)
	if cluster.ReasonOf(err) == cluster.Webhook {
		// No apply can begin without its record, not even one that would repair the webhook.
		return fault.ComponentErrorf("A webhook for Secrets does not answer",
			"The %s cannot be written: %v. Repair the webhook, or edit its objectSelector with kubectl to exempt Secrets with the label %s=%s.",
			secret, err, managedByLabel, managedBy)
	}
	if cluster.ReasonOf(err) != cluster.Denied {
		return fmt.Errorf("writing the %s: %w", secret, err)
	}

	// An admission policy, a webhook or a quota has rejected the Secret.
	advice := "Ask an administrator to exempt Secrets of the type " + secretType + ". " +
		"If the Secret exists and only lacks a label or an annotation, you can add that with kubectl."
	quotaExceeded := cluster.IsQuotaOrAddressTaken(err)
	if quotaExceeded {
		advice = "Raise the quota, or delete a Secret that you no longer need."
	}

	// The server's own message may quote the Secret, so it is reduced to its reason.
	const isSecret = true
	return fault.ComponentErrorf("Admission denies a Secret of the provider",
		"The %s cannot be written: %s. %s", secret, cluster.Message(err, isSecret), advice)
}
