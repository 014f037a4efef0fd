package observe

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestIsTakenOver(t *testing.T) {
	s := &session.Access{Options: session.Options{
		FieldManager: "own", AdoptedFieldManagers: []string{"helm"}, ReclaimedFieldManagers: []string{"kubectl"},
	}}
	type entry = metav1.ManagedFieldsEntry
	for name, c := range map[string]struct {
		entry                           entry
		byMerge, byOverride, byAdoption bool
	}{
		"a controller keeps its fields":            {entry: entry{Manager: "operator"}},
		"a reclaimed manager loses to an override": {entry: entry{Manager: "kubectl-edit"}, byOverride: true},
		"a subresource is never taken":             {entry: entry{Manager: "kubectl", Subresource: "scale"}},
		"an adopted manager loses to an adoption":  {entry: entry{Manager: "helm"}, byAdoption: true},
		"so does component-operator":               {entry: entry{Manager: "component-operator.cs.sap.com"}, byAdoption: true},
		"the Helm provider always loses":           {entry{Manager: "terraform-provider-helm_v3.1.2"}, true, true, true},
		"an own update loses to an override":       {entry: entry{Manager: "own", Operation: metav1.ManagedFieldsOperationUpdate}, byOverride: true},
		"an own apply needs no takeover":           {entry: entry{Manager: "own", Operation: metav1.ManagedFieldsOperationApply}},
	} {
		got := [3]bool{IsTakenOver(s, c.entry, false, NoAdoption), IsTakenOver(s, c.entry, true, NoAdoption), IsTakenOver(s, c.entry, false, FromTool)}
		if want := [3]bool{c.byMerge, c.byOverride, c.byAdoption}; got != want {
			t.Errorf("%s: merge, override and adoption give %v, want %v", name, got, want)
		}
	}
}

func TestOnlyTerraformKeepsItsFieldsInARelease(t *testing.T) {
	adopted := []string{"helm", "Terraform", "kustomize-controller", "argocd-controller"}
	s := &session.Access{Options: session.Options{FieldManager: "own", AdoptedFieldManagers: adopted}}
	for _, manager := range append(adopted, "helm-controller", "terraform-provider-helm_v3.1.2") {
		entry := metav1.ManagedFieldsEntry{Manager: manager}
		if !IsTakenOver(s, entry, true, FromTool) {
			t.Errorf("%s keeps its fields in the adoption of a single object", manager)
		}
		if stays := !IsTakenOver(s, entry, true, FromRelease); stays != (manager == "Terraform") {
			t.Errorf("%s keeps its fields in the takeover of a release: %t", manager, stays)
		}
	}
}

func TestOnlyHelmLosesItsFieldsInAHook(t *testing.T) {
	others := []string{"Terraform", "kustomize-controller", "argocd-controller", "component-operator.cs.sap.com"}
	withHelm := &session.Access{Options: session.Options{FieldManager: "own", AdoptedFieldManagers: append([]string{"helm"}, others...)}}
	withoutHelm := &session.Access{Options: session.Options{FieldManager: "own", AdoptedFieldManagers: others}}
	for _, manager := range others {
		if IsTakenOver(withHelm, metav1.ManagedFieldsEntry{Manager: manager}, true, AfterTakeover) {
			t.Errorf("%s loses its fields", manager)
		}
	}
	for _, manager := range []string{"helm", "helm-controller"} {
		entry := metav1.ManagedFieldsEntry{Manager: manager}
		if !IsTakenOver(withHelm, entry, false, AfterTakeover) || IsTakenOver(withoutHelm, entry, true, AfterTakeover) {
			t.Errorf("adopted_field_managers does not decide whether %s loses its fields", manager)
		}
	}
}
