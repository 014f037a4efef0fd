package cluster

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestAManagerKeepsItsFieldsOfTwoRemovedVersions(t *testing.T) {
	t.Parallel()
	entry := func(manager, fields string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager:    manager,
			Operation:  metav1.ManagedFieldsOperationUpdate,
			APIVersion: "example.org/v1",
			FieldsType: "FieldsV1",
			FieldsV1:   metav1.NewFieldsV1(fields),
		}
	}
	other := entry("other", `{"f:c":{}}`)

	got, err := mergeManagers([]metav1.ManagedFieldsEntry{entry("operator", `{"f:a":{}}`), other, entry("operator", `{"f:b":{}}`)})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]metav1.ManagedFieldsEntry{entry("operator", `{"f:a":{},"f:b":{}}`), other}, got); diff != "" {
		t.Error(diff)
	}
}
