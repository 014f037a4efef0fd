// Package testinput builds the inputs of table tests: objects, answers of the API server, and contexts. It sends no
// request, and panics if a test passes malformed text.
package testinput

import (
	"context"
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Parts of an object for [Object].
const (
	// Terminating is an object whose deletion has been requested.
	Terminating = "metadata: {deletionTimestamp: '2026-01-02T12:00:00Z'}"
	// Replaced is another object with the same name.
	Replaced = "metadata: {uid: second}"
)

// ID parses a text such as "Deployment.apps/shop/web".
func ID(text string) object.ID {
	id, err := object.ParseID(text)
	if err != nil {
		panic(err)
	}
	return id
}

// Object returns an object with the version v1 and the UID "first". Each part is YAML that is merged into it.
func Object(id string, parts ...string) *unstructured.Unstructured {
	parsed := ID(id)
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(parsed.GroupKind().WithVersion("v1"))
	obj.SetNamespace(parsed.Namespace)
	obj.SetName(parsed.Name)
	obj.SetUID("first")

	for _, part := range parts {
		var content map[string]any
		if err := utilyaml.Unmarshal([]byte(part), &content); err != nil {
			panic(err)
		}
		obj.Object = jsonvalue.Merge(obj.Object, content)
	}
	return obj
}

// Label returns the part of an object that has one label.
func Label(key, value string) string { return fmt.Sprintf("metadata: {labels: {%q: %q}}", key, value) }

// Annotation returns the part of an object that has one annotation.
func Annotation(key, value string) string {
	return fmt.Sprintf("metadata: {annotations: {%q: %q}}", key, value)
}

// Applied returns the entry of managedFields for a server-side apply. fields is the JSON of a field set.
func Applied(manager, fields string) metav1.ManagedFieldsEntry {
	set := &metav1.FieldsV1{}
	set.SetRawBytes([]byte(fields))
	return metav1.ManagedFieldsEntry{
		Manager:    manager,
		Operation:  metav1.ManagedFieldsOperationApply,
		APIVersion: "v1",
		FieldsV1:   set,
	}
}

// Context returns the context of a test. With a cause, it has ended already.
func Context(t *testing.T, cause error) context.Context {
	if cause == nil {
		return t.Context()
	}

	ctx, cancel := context.WithCancelCause(t.Context())
	cancel(cause)
	return ctx
}
