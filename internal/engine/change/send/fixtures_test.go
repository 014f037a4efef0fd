package send

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// The beginnings of objects, for [objectOf].
const (
	aDeployment  = "apiVersion: apps/v1, kind: Deployment"
	aStatefulSet = "apiVersion: apps/v1, kind: StatefulSet"
	aPVC         = "apiVersion: v1, kind: PersistentVolumeClaim"
	aJob         = "apiVersion: batch/v1, kind: Job"
)

// objectOf returns an object of a kind. spec has its fields as YAML, without the braces.
func objectOf(t *testing.T, kind, spec string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	text := "{" + kind + ", metadata: {name: web, namespace: shop, annotations: {}}, spec: {" + spec + "}}"
	if err := yaml.Unmarshal([]byte(text), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

// updateOf returns the update from one spec to another, with the default policy.
func updateOf(t *testing.T, kind, live, manifest string) *decide.Change {
	t.Helper()
	obj := objectOf(t, kind, manifest)
	return decide.Assuming(decide.Update, decide.Change{
		Live: objectOf(t, kind, live),
		Want: &component.Want{ID: object.IDOf(obj), Object: obj, Digest: "new", Policies: component.Policies{Update: component.UpdateSSAOverride}},
	})
}

func wantSpec(t *testing.T, got *unstructured.Unstructured, spec string) {
	t.Helper()
	if diff := cmp.Diff(objectOf(t, aDeployment, spec).Object["spec"], got.Object["spec"]); diff != "" {
		t.Error(diff)
	}
}

// specFields returns a set of fields of spec, given as "a b/c".
func specFields(pointers string) *fieldpath.Set {
	set := fieldpath.NewSet()
	for pointer := range strings.FieldsSeq(pointers) {
		set.Insert(fields.PathOf("/spec/" + pointer))
	}
	return set
}

func wantFields(t *testing.T, what string, got *fieldpath.Set, pointers string) {
	t.Helper()
	if diff := cmp.Diff(specFields(pointers).String(), got.String()); diff != "" {
		t.Errorf("%s: %s", what, diff)
	}
}

// managing returns the entry of a manager that has applied some fields of spec.
func managing(manager, pointers string) metav1.ManagedFieldsEntry {
	return fieldmanager.WithFields(metav1.ManagedFieldsEntry{Manager: manager, Operation: metav1.ManagedFieldsOperationApply}, specFields(pointers))
}

// invalid returns the error with which the API server refuses the content of an object.
func invalid(message string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Code: http.StatusUnprocessableEntity, Reason: metav1.StatusReasonInvalid, Message: message}}
}
