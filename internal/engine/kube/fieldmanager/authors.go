package fieldmanager

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// IsHelm reports whether a field manager is Helm: its CLI, Flux's helm-controller, the Helm provider for
// Terraform, or another program that embeds its library.
func (r Roles) IsHelm(entry metav1.ManagedFieldsEntry) bool {
	return HasPrefix(entry, Helm, HelmProvider) || r.IsEmbeddedHelm(entry)
}

// EditsByHand reports whether an entry is of a [Client], such as kubectl, that has written the object itself. Writing
// a subresource, as kubectl scale does, does not count.
func (r Roles) EditsByHand(entry metav1.ManagedFieldsEntry) bool {
	return entry.Subresource == "" && r.Of(entry) == Client
}
