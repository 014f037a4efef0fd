package fieldmanager

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// argoCD is the field manager with which Argo CD applies objects.
const argoCD = "argocd-controller"

// isArgoCDSync reports whether an entry is of Argo CD's second field manager, and comes from a sync. That manager
// creates all roles and bindings, and everything with Replace=true.
func isArgoCDSync(entry metav1.ManagedFieldsEntry) bool {
	if entry.Manager != "argocd-application-controller" || entry.FieldsV1 == nil {
		return false
	}

	// The same manager is also the operator of Applications. Their status is no subresource, so the operator's entry
	// has status fields, which that of a sync lacks.
	var owned map[string]json.RawMessage
	return json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned) == nil && owned["f:status"] == nil
}

// IsArgoCDServer reports whether an entry is of the server behind the web page and the CLI of Argo CD, and not of a
// subresource. That server writes what people enter. Yet its role is not [Client], because it also drops empty values,
// adds tokens to roles, and creates objects.
func IsArgoCDServer(entry metav1.ManagedFieldsEntry) bool {
	return entry.Subresource == "" && HasPrefix(entry, "argocd-server")
}
