package component

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestWhichMarksOfOtherToolsKeepAnObject(t *testing.T) {
	const argo, flux = "argocd.argoproj.io/sync-options", "kustomize.toolkit.fluxcd.io/"
	for _, test := range []struct {
		key, value string
		// named is the value in a message; empty if the object is not kept.
		named   string
		asLabel bool
	}{
		{"helm.sh/resource-policy", " Keep ", "keep", false},
		{argo, "Prune=false", "Prune=false", false},
		{argo, "Prune=confirm", "Prune=confirm", false},
		{argo, "Replace=true, Delete=false", "Delete=false", false},
		{argo, "Delete=confirm", "Delete=confirm", false},
		{flux + "prune", "Disabled", "disabled", true},
		{flux + "reconcile", "disabled", "disabled", true},
		{flux + "ssa", "ignore", "Ignore", true},

		{"helm.sh/resource-policy", "delete", "", false},
		{argo, "PruneLast=true,Validate=false", "", false},
		{flux + "prune", "enabled", "", false},
		{flux + "ssa", "IfNotPresent", "", false},
		{flux + "substitute", "disabled", "", false},
	} {
		t.Run(test.key+": "+test.value, func(t *testing.T) {
			entries := map[string]string{test.key: test.value}
			var ofAnnotation, ofLabel string
			var policy DeletePolicy
			if test.named != "" {
				ofAnnotation = "the annotation " + test.key + ": " + test.named
				policy = DeleteOrphan
			}
			if test.asLabel {
				ofLabel = "the label " + test.key + ": " + test.named
			}

			if got := KeepMarkOf(&metav1.ObjectMeta{Annotations: entries}); got != ofAnnotation {
				t.Errorf("as an annotation: got %q, want %q", got, ofAnnotation)
			}
			if got := KeepMarkOf(&metav1.ObjectMeta{Labels: entries}); got != ofLabel {
				t.Errorf("as a label: got %q, want %q", got, ofLabel)
			}
			if got := DeletePolicyOf(entries, "p"); got != policy {
				t.Errorf("got the policy %q, want %q", got, policy)
			}

			entries["p/delete-policy"] = "delete"
			if got := DeletePolicyOf(entries, "p"); got != DeleteDelete {
				t.Errorf("beside our own annotation: got the policy %q", got)
			}
		})
	}
}
