package fieldmanager

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// argoCD is the field manager with which Argo CD applies objects.
const argoCD = "argocd-controller"

// isArgoCDSync reports whether Argo CD has written an entry in a sync, but not under the name [argoCD]. It uses another
// name when it creates roles and bindings, and objects with the sync option Replace=true.
func isArgoCDSync(entry metav1.ManagedFieldsEntry) bool {
	if entry.Manager != "argocd-application-controller" || entry.FieldsV1 == nil {
		return false
	}

	// Under this name, Argo CD also reconciles its own Applications, which is no sync. The status of an Application
	// is no subresource, so such an entry is recognised by its status fields.
	var owned map[string]json.RawMessage
	return json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned) == nil && owned["f:status"] == nil
}

// IsArgoCDServer reports whether an entry is of the server behind the web page and the CLI of Argo CD, and not of a
// subresource. That server writes what people enter. Yet its role is not [Client], because it also drops empty values,
// adds tokens to roles, and creates objects.
func (o Owner) IsArgoCDServer() bool {
	return o.Subresource == "" && HasPrefix(o.Entry, "argocd-server")
}
