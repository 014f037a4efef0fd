package crd

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// HostsOf returns the Namespace and the CRD whose deletion also deletes an object, if it has them. It guesses
// the name of the CRD from the kind.
func HostsOf(id object.ID) []object.ID {
	resource, _ := meta.UnsafeGuessKindToResource(id.GroupKind().WithVersion(""))
	return []object.ID{
		{Kind: object.NamespaceKind.Kind, Name: id.Namespace}, {Group: Kind.Group, Kind: Kind.Kind, Name: resource.GroupResource().String()},
	}
}
