package session

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// Hints returns all rules by which the readiness of a live object is judged. It adds the provider's rules for the kind
// to own, the rules of this object. A workload that the provider has stopped does not get them, because they are about
// running pods.
func (s *Access) Hints(live *unstructured.Unstructured, own status.Hints) status.Hints {
	if _, stopped := s.OwnerLabels().StoppedAt(live); !stopped {
		own.Provider = s.Options.Readiness.For(live.GroupVersionKind().GroupKind())
	}
	return own
}

// Readiness tells whether a live object is ready or has failed, by its own hints and the provider's rules.
func (s *Access) Readiness(live *unstructured.Unstructured, own status.Hints) status.Result {
	return status.Of(live, s.Hints(live, own))
}
