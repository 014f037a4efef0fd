package record

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// bareRecord has only what a copy keeps.
func bareRecord(namespace, ownerNamespace string) *Record {
	return &Record{
		Namespace: namespace,
		Name:      "web",
		OwnerID:   component.NewOwner("uid", ownerNamespace, "web").ID,
		Phase:     Ready,
		Revision:  3,
		Installed: true,
		Key:       []byte("key"),
		Generated: component.Generated{"password": {Function: "randAlphaNum", Value: []byte(`"secret"`)}},
	}
}

// recordWithObjects also has everything that names objects.
func recordWithObjects(namespace, ownerNamespace string) *Record {
	rec := bareRecord(namespace, ownerNamespace)
	rec.Inventory = []Item{{Key: "data"}}
	rec.Hooks = []Hook{{Event: "pre-delete", Key: "drop"}}
	rec.HooksDone = []string{"pre-delete"}
	rec.Tests = []Hook{{Event: "test", Key: "probe"}}
	rec.HasBackup = true
	rec.Release = &Release{Namespace: ownerNamespace, Name: "web"}
	rec.PendingRecreations = []Successor{{}}
	rec.Unwanted = []Unmanaged{{Key: "former"}}
	rec.Exports = map[string]Export{"address": {Field: "/spec/clusterIP"}}
	rec.Awaited = []string{"database"}
	rec.Needed = []Unmanaged{{Key: "database"}}
	rec.Namespaces = []string{ownerNamespace}
	return rec
}

// copyOf is what remains of a record in another namespace.
func copyOf(original, namespace string) *Record {
	rec := bareRecord(namespace, namespace)
	rec.CopiedFrom = component.NewOwner("uid", original, "web").ID
	return rec
}

func withObjectIn(namespace string, rec *Record) *Record {
	rec.Inventory = append(rec.Inventory, Item{ID: object.ID{Kind: "ConfigMap", Namespace: namespace, Name: "shared"}})
	return rec
}

func TestRecordBelongsToTheNamespaceOfItsSecret(t *testing.T) {
	for name, c := range map[string]struct {
		stored *Record
		readIn string
		want   *Record
	}{
		"the original stays as it is": {
			stored: recordWithObjects("prod", "prod"),
			readIn: "prod",
			want:   recordWithObjects("prod", "prod"),
		},
		"a copy forgets the objects of the original": {
			stored: recordWithObjects("prod", "prod"),
			readIn: "copy",
			want:   copyOf("prod", "copy"),
		},
		"a copy does not name an original that has objects in its namespace": {
			stored: withObjectIn("copy", recordWithObjects("prod", "prod")),
			readIn: "copy",
			want:   bareRecord("copy", "copy"),
		},
		"a saved copy still names its original": {
			stored: copyOf("prod", "copy"),
			readIn: "copy",
			want:   copyOf("prod", "copy"),
		},
		"an applied copy keeps its objects": {
			stored: recordWithObjects("prod", "copy"),
			readIn: "copy",
			want:   recordWithObjects("copy", "copy"),
		},
		"an applied copy that returns to the first namespace forgets them": {
			stored: recordWithObjects("prod", "copy"),
			readIn: "prod",
			want:   copyOf("copy", "prod"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.stored.moveTo(c.readIn)
			if diff := cmp.Diff(c.want, c.stored); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestCopiedBackupIsNotUsed(t *testing.T) {
	c := connect(t, nil)
	ns := namespace(t, c)
	store := &BackupStore{secretStore{cluster: c, namespace: ns, name: BackupSecret("web"), noun: "backup"}}
	saveAndLoad := func(rec *Record) *Backup {
		if err := store.Save(t.Context(), &Backup{Record: rec}); err != nil {
			t.Fatal(err)
		}
		backup, err := store.Load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return backup
	}

	if saveAndLoad(bareRecord("prod", "prod")) != nil {
		t.Error("the backup of the original is used")
	}
	if own := saveAndLoad(bareRecord("prod", ns)); own == nil || own.Record.Namespace != ns {
		t.Errorf("the backup of an applied copy is %+v, want one with the namespace %s", own, ns)
	}
}
