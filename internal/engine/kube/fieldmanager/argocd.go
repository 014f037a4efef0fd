package fieldmanager

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// IsArgoCDServer reports whether an entry is of the server behind the web page and the CLI of Argo CD. It writes
// what people enter. It is no [Client], because it also drops empty values, adds tokens to roles, and creates objects.
func IsArgoCDServer(entry metav1.ManagedFieldsEntry) bool {
	return entry.Subresource == "" && HasPrefix(entry, "argocd-server")
}
