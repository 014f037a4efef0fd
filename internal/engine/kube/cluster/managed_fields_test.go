package cluster

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichVersionATakeoverWrites(t *testing.T) {
	t.Parallel()
	type entries = []metav1.ManagedFieldsEntry
	update := func(manager, version string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, APIVersion: version, Operation: metav1.ManagedFieldsOperationUpdate}
	}
	apply := func(manager, subresource string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager:     manager,
			APIVersion:  "applied",
			Operation:   metav1.ManagedFieldsOperationApply,
			Subresource: subresource,
		}
	}

	for name, c := range map[string]struct {
		entries entries
		want    string
	}{
		"our apply decides":                  {entries{update("a", "v1"), apply("we", "")}, "applied"},
		"the taken entries agree":            {entries{update("a", "v1"), update("b", "v1")}, "v1"},
		"they disagree":                      {entries{update("a", "v1"), update("b", "v2")}, "manifest"},
		"an apply that stays has no say":     {entries{apply("operator", ""), update("a", "v1")}, "v1"},
		"nor has our update that stays":      {entries{update("we", "v2"), update("a", "v1")}, "v1"},
		"nor has our apply of a subresource": {entries{apply("we", "scale"), update("a", "v1")}, "v1"},
	} {
		ofManifest := object.Type{GVK: schema.GroupVersionKind{Version: "manifest"}}
		owners := fieldmanager.Roles{Own: "we"}.Read(&metav1.ObjectMeta{ManagedFields: c.entries})
		leaves := func(o fieldmanager.Owner) bool { return o.Manager == "a" || o.Manager == "b" }
		own := applyAfterTakeover(owners.Without(leaves), owners.Where(leaves), "we", ofManifest)
		if own.Manager != "we" || own.Operation != metav1.ManagedFieldsOperationApply || own.Subresource != "" {
			t.Errorf("%s: the fields go to %v", name, own)
		}
		if got := own.APIVersion; got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestManagersAreEditedInTheCurrentObject(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: x}}"
	served, _ := p.object(manifest)
	edit := func(live *unstructured.Unstructured, dropped func(fieldmanager.Owner) bool) (*unstructured.Unstructured, error) {
		return p.EditManagers(t.Context(), served, live, func(live *unstructured.Unstructured) (fieldmanager.Owners, error) {
			return p.ownersOf(live).Without(dropped), nil
		})
	}
	outdated := p.create(manifest)
	p.patch(outdated, `{"data": {"b": "x"}}`)

	// A write would conflict, and then return the current version.
	if got, err := edit(outdated, fieldmanager.Named("nobody")); err != nil || got != outdated {
		t.Errorf("an edit that changes nothing: got %v, %v", got, err)
	}

	edited, err := edit(outdated, fieldmanager.Owner.IsOurs)
	if err != nil {
		t.Fatal(err)
	}
	if got := edited.GetManagedFields(); len(got) != 1 || got[0].Manager != "kubectl-patch" {
		t.Errorf("after a conflict: got %v", got)
	}
	if got, err := edit(edited, fieldmanager.Anybody); err != nil || len(got.GetManagedFields()) > 0 {
		t.Errorf("without its last manager: got %v, %v", got, err)
	}

	if err := p.Delete(t.Context(), served, p.namespace, "a", ""); err != nil {
		t.Fatal(err)
	}
	p.create(manifest)
	if _, err := edit(outdated, fieldmanager.Owner.IsOurs); ReasonOf(err) != Conflict {
		t.Errorf("another object has taken the name: got %v", err)
	}
}
