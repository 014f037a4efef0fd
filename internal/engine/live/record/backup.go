package record

import (
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Backup holds what an update changes, as it was before. It contains the values of Secrets, and
// exists only while it may be needed for a rollback (waves-and-readiness.md).
type Backup struct {
	Schema int `json:"schema"`
	// Record is the record before the update.
	Record *Record `json:"record"`
	// Objects and Changes are what state showed before the update.
	Objects map[string]string `json:"objects,omitempty"`
	Changes map[string]string `json:"changes,omitempty"`
	// Originals are the objects that the update writes.
	Originals []Original `json:"originals"`
	// Patches are the contents of the patches that the update replaces, by key.
	Patches map[string]json.RawMessage `json:"patches,omitempty"`

	ProviderVersion string `json:"providerVersion,omitempty"`
}

// Original is one object as it was before an update.
type Original struct {
	// Key names the object in plans; see [Item.Key].
	Key string `json:"key"`
	// Object is the live object, or nil if it did not exist.
	Object *unstructured.Unstructured `json:"object,omitempty"`
	// Taken are the field managers whose fields the update takes over.
	Taken []string `json:"taken,omitempty"`
}

// Has reports whether the backup has an object, or knows that it did not exist.
func (b *Backup) Has(key string) bool {
	for i := range b.Originals {
		if b.Originals[i].Key == key {
			return true
		}
	}
	return false
}

// BackupStore reads and writes the backup of one component. Hold the Lease of the component while
// you write.
type BackupStore struct{ secretStore }

// OpenBackup returns the store for the backup of a component. It uses the provider's own identity,
// and sends no request.
func OpenBackup(access *session.Access, namespace, name string) *BackupStore {
	return &BackupStore{secretStore{
		cluster:      access.ProviderCluster(),
		namespace:    namespace,
		name:         BackupSecret(name),
		noun:         "backup",
		webhooks:     webhookWaitOf(access, namespace, name),
		repairAdvice: "Delete it, and run terraform apply again. If that update fails, it is rolled back to the current objects",
	}}
}

// BackupSecret returns the name of the Secret with the backup of a component.
func BackupSecret(component string) string { return "backup." + component }

// Load reads the backup. It returns nil if there is none, or if it was copied from another namespace.
func (s *BackupStore) Load(ctx context.Context) (*Backup, error) {
	var backup Backup
	if found, err := s.load(ctx, &backup); err != nil || !found {
		return nil, err
	}

	if backup.Record != nil {
		if backup.Record.isCopyIn(s.namespace) {
			// The namespace was copied during an update. A rollback would restore the original's objects.
			return nil, nil
		}
		// The record is no copy, so this only sets its namespace.
		backup.Record.moveTo(s.namespace)
	}
	return &backup, nil
}

// Save writes the backup. It replaces one that a killed process has left.
func (s *BackupStore) Save(ctx context.Context, backup *Backup) error {
	backup.Schema = SchemaVersion
	backup.ProviderVersion = backup.Record.ProviderVersion
	doc := document{
		content: backup,
		labels: map[string]string{
			managedByLabel: managedBy,
			instanceLabel:  backup.Record.Instance,
			ownerLabel:     ownerHash(backup.Record.OwnerID),
		},
	}

	err := s.save(ctx, doc)
	if err == nil || cluster.ReasonOf(err) != cluster.Conflict {
		return err
	}

	// There is a backup that this store has not read. The caller holds the Lease, so it is that of an earlier run.
	if err := s.Delete(ctx); err != nil {
		return err
	}
	return s.save(ctx, doc)
}

// Delete deletes the backup, also the parts of one that was never completed. It is not an error if
// there is none.
func (s *BackupStore) Delete(ctx context.Context) error { return s.removeAll(ctx) }
