package fieldmanager

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestRoles(t *testing.T) {
	roles := Roles{Own: "platform", Adopted: []string{"pulumi"}, Reclaimed: []string{"headlamp"}}
	isController := func(entry Entry) bool { return ownersOf(roles, entry).Any(Owner.IsController) }
	for want, names := range map[Role][]string{
		Provider: {"platform", "terraform-provider-component/patch/shop/web", "terraform-provider-component/claims"},
		Tool: {"helm", "Helm", "helm-controller", "Terraform", "terraform-provider-helm_v3", "HashiCorp", "kustomize-controller",
			"argocd-controller", "component-operator.cs.sap.com", "pulumi-kubernetes"},
		Client: {"kubectl", "kubectl-edit", "Mozilla", "GoogleCloudConsole", "node-fetch", "before-first-apply", "k9s", "oc", "oc.exe", "headlamp"},
		Other:  {"", "OpenAPI-Generator", "kube-controller-manager", "argocd-application-controller", "platform-operator", "ocs-operator"},
	} {
		for _, name := range names {
			entry := metav1.ManagedFieldsEntry{Manager: name}
			if got := roles.Of(entry); got != want || isController(entry) != (want == Other) {
				t.Errorf("%q has the role %d, want %d. It is a controller: %t", name, got, want, isController(entry))
			}
			entry.Subresource = "status"
			if roles.Of(entry) != want || isController(entry) {
				t.Errorf("%q changes its role, or is a controller, because it has written the status", name)
			}
		}
	}
}

func TestTheWriterOfAReleaseNameIsHelmUnlessItIsAPerson(t *testing.T) {
	owned := &metav1.FieldsV1{}
	owned.SetRawBytes([]byte(`{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{}}}}`))
	roles := Roles{Own: "platform", Adopted: []string{Helm}}
	for name, want := range map[string]Role{"installer": Tool, "kubectl-annotate": Client, "Mozilla": Client, "platform": Provider} {
		entry := metav1.ManagedFieldsEntry{Manager: name, FieldsV1: owned}
		if got := roles.Of(entry); got != want || roles.IsEmbeddedHelm(entry) != (want == Tool) {
			t.Errorf("%q has the role %d, want %d. It is Helm: %t", name, got, want, roles.IsEmbeddedHelm(entry))
		}
	}
}
