package record

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// Store reads and writes the record of one component. A write fails with a conflict if somebody
// else has written since the store last read or wrote. It is not safe for concurrent use.
type Store struct{ secretStore }

// NewStore returns the store of a component. It sends no request.
func NewStore(c *cluster.Cluster, namespace, name string) *Store {
	return &Store{secretStore{
		cluster:      c,
		namespace:    namespace,
		name:         SecretName(name),
		noun:         "record",
		repairAdvice: "Restore it, or delete it. The next apply then rebuilds it from the ownership labels of the objects",
	}}
}

// SecretName returns the name of the Secret with the record of a component.
func SecretName(component string) string { return "component." + component }

// Load reads the record. It returns nil if there is none.
func (s *Store) Load(ctx context.Context) (*Record, error) {
	var rec Record
	if found, err := s.load(ctx, &rec); err != nil || !found {
		return nil, err
	}

	// A restore may have copied the record from another namespace.
	rec.moveTo(s.namespace)
	return &rec, nil
}

// Save writes the record.
func (s *Store) Save(ctx context.Context, rec *Record) error {
	rec.Schema = SchemaVersion
	return s.save(ctx, document{
		content:     rec,
		annotations: rec.annotations(),
		labels: map[string]string{
			managedByLabel: managedBy,
			instanceLabel:  rec.Instance,
			ownerLabel:     ownerHash(rec.OwnerID),
		},
	})
}

// LastWriteTimeout limits the last write of a record after an apply was cancelled. After one Ctrl-C, Terraform
// waits for the provider. But the user or the CI runner soon sends a second signal, which ends the process.
const LastWriteTimeout = 5 * time.Second

// Delete deletes the record, also the parts of unfinished writes. It is not an error if the record or its
// namespace is gone.
func (s *Store) Delete(ctx context.Context) error { return s.removeAll(ctx) }

// Reference returns a reference to the Secret, for events. It has no UID until the record was read
// or written.
func (s *Store) Reference() corev1.ObjectReference {
	return corev1.ObjectReference{APIVersion: "v1", Kind: "Secret", Namespace: s.namespace, Name: s.name, UID: s.uid}
}

// Version identifies the record as the store last read or wrote it.
func (s *Store) Version() string { return string(s.uid) + "/" + s.resourceVersion }

// IsRecord reports whether an object is one of the provider's own Secrets: a record, a backup or a blueprint.
func IsRecord(obj *unstructured.Unstructured) bool {
	kind, _ := obj.Object["type"].(string)
	return kind == secretType
}

// HasRecordLabels reports whether labels are those of a record, a backup or a blueprint.
func HasRecordLabels(labels map[string]string) bool { return labels[managedByLabel] == managedBy }

// BelongsTo reports whether labels are those of the record or the backup of the component with an owner ID.
func BelongsTo(labels map[string]string, ownerID string) bool {
	return labels[managedByLabel] == managedBy && labels[ownerLabel] == ownerHash(ownerID)
}

// ownerHash returns the label value for an owner ID, which itself has slashes, and can be too long for a label.
func ownerHash(ownerID string) string {
	sum := sha256.Sum256([]byte(ownerID))
	return hex.EncodeToString(sum[:16])
}
