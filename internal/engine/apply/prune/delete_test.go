package prune

import (
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhoseFieldsPassToHelm(t *testing.T) {
	applied := []metav1.ManagedFieldsEntry{testinput.Applied(session.DefaultFieldManager, `{"f:data":{}}`)}
	for name, c := range map[string]struct {
		managers     []metav1.ManagedFieldsEntry
		toHelm, want bool
	}{
		"those of an orphaned chart":       {applied, true, true},
		"not those of any other orphan":    {applied, false, false},
		"the object has lost its managers": {nil, true, false},
	} {
		live := testinput.Object(login)
		live.SetManagedFields(c.managers)
		metadata, err := partingMetadata(session.New(session.Options{}), live, component.Owner{}, Parting{ToHelm: c.toHelm})
		if _, got := metadata["managedFields"]; got != c.want || err != nil {
			t.Errorf("%s: got %v, %v", name, metadata, err)
		}
	}
}

func TestOnlyAConflictRepeatsARequest(t *testing.T) {
	for _, answer := range []error{nil, testinput.ErrDenied} {
		request := func(*unstructured.Unstructured) error { return answer }
		err := whileOwned(t.Context(), offlineRemover().Access, object.Type{}, testinput.Object(web), component.Owner{}, request)
		if !errors.Is(err, answer) {
			t.Errorf("got %v, want %v", err, answer)
		}
	}
}
