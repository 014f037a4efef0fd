package check

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
)

// spreadDeletions marks the objects of a terminating type or Namespace as terminating. Kubernetes deletes
// them a little later, so an apply that kept them would end without them.
func spreadDeletions(live observe.LiveObjects) {
	types, namespaces := map[schema.GroupKind]*metav1.Time{}, map[string]*metav1.Time{}
	for id, obj := range live {
		switch id.GroupKind() {
		case crd.Kind:
			types[crd.DefinedKind(obj)] = obj.GetDeletionTimestamp()
		case object.NamespaceKind:
			namespaces[id.Name] = obj.GetDeletionTimestamp()
		}
	}
	for id, obj := range live {
		if since := cmp.Or(types[id.GroupKind()], namespaces[id.Namespace]); since != nil && obj.GetDeletionTimestamp() == nil {
			live[id] = obj.DeepCopy()
			live[id].SetDeletionTimestamp(since)
		}
	}
}
