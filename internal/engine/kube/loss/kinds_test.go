package loss

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestIsDataOwner(t *testing.T) {
	for kind, want := range map[string]bool{
		"PersistentVolumeClaim": true,
		"PersistentVolume":      true,
		"Namespace":             true,
		"CustomResourceDefinition.apiextensions.k8s.io": true,
		"StatefulSet.apps":                       true,
		"Cluster.postgresql.cnpg.io":             true,
		"VolumeSnapshot.snapshot.storage.k8s.io": true,
		"Deployment.apps":                        false,
		"Secret":                                 false,
		"StorageClass.storage.k8s.io":            false,
	} {
		if got := IsDataOwner(schema.ParseGroupKind(kind)); got != want {
			t.Errorf("%s: got %v, want %v", kind, got, want)
		}
	}
}
