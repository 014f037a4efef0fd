package safeguard

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestWhatProgramsHaveWritten(t *testing.T) {
	s := &session.Access{Options: session.Options{
		AnnotationPrefix: "example.com", FieldManager: "ours", AdoptedFieldManagers: []string{"argocd-controller"},
	}}
	for name, test := range map[string]struct {
		// managers have the form NAME or NAME/SUBRESOURCE.
		kind, managers, label string
		want                  bool
	}{
		"a Secret of an operator":         {"Secret", "cert-manager webhook", "", true},
		"a ConfigMap of a mesh":           {"ConfigMap", "pilot-discovery", "", true},
		"a quota with a status":           {"ResourceQuota", "platform kube-controller-manager/status", "", true},
		"a quota with only a status":      {"ResourceQuota", "kube-controller-manager/status", "", false},
		"a claim of an operator":          {"PersistentVolumeClaim", "operator", "", false},
		"a Service of an operator":        {"Service", "operator", "", false},
		"an unknown author":               {"Secret", "", "", false},
		"an edit by hand":                 {"Secret", "cert-manager kubectl-edit", "", false},
		"an object of Helm":               {"Secret", "helm", "", false},
		"a release of Helm":               {"Secret", "Helm", "", false},
		"a release of an embedded Helm":   {"Secret", "installer", "owner=helm", false},
		"a typed resource of Terraform":   {"Secret", "HashiCorp", "", false},
		"a manifest of Terraform":         {"ConfigMap", "Terraform", "", false},
		"another provider":                {"Secret", "terraform-provider-kustomization_v1", "", false},
		"a tool whose fields are adopted": {"Secret", "argocd-controller", "", false},
		"this provider":                   {"Secret", "ours", "", false},
		"a component of another manager":  {"Secret", "theirs", "example.com/owner-id=x", false},
		"a record of another manager":     {"Secret", "theirs", "app.kubernetes.io/managed-by=" + object.AnnotationPrefix, false},
	} {
		var item metav1.PartialObjectMetadata
		for manager := range strings.FieldsSeq(test.managers) {
			manager, subresource, _ := strings.Cut(manager, "/")
			item.ManagedFields = append(item.ManagedFields, metav1.ManagedFieldsEntry{Manager: manager, Subresource: subresource})
		}
		if key, value, ok := strings.Cut(test.label, "="); ok {
			item.Labels = map[string]string{key: value}
		}
		if got := isOfPrograms(s, item, schema.GroupKind{Kind: test.kind}); got != test.want {
			t.Errorf("%s: it goes with its Namespace: %t, want %t", name, got, test.want)
		}
	}
}
