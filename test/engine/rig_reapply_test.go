package engine_test

import (
	"reflect"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// passedInterval is the reapply interval of stories. Real applies are hours apart, so it has passed at each one.
const passedInterval = time.Nanosecond

// withinReapplyInterval is for a story that counts requests, or that needs objects which are not applied again.
func (s *story) withinReapplyInterval() *story {
	s.component.Defaults.ReapplyInterval = time.Hour
	return s
}

// reappliedAsItWas returns a function for the time after an apply. It reports whether the reapply interval has caused
// the write of an object, and whether that has left its content alone. No plan has to announce such a write.
func (s *story) reappliedAsItWas(planned *plan.Plan) func(key string) bool {
	before := map[string]*unstructured.Unstructured{}
	for _, change := range planned.Checked.Changes {
		writes := change.Action() == decide.Update || change.Action() == decide.Patch
		if writes && change.Live != nil && change.Policies.ReapplyInterval == passedInterval {
			before[change.Key] = change.Live.DeepCopy()
		}
	}

	contentOf := func(obj *unstructured.Unstructured) map[string]any {
		content := send.Substance(s.engine.Access(), obj)
		delete(content, "status")
		// The policy replace removes this annotation, and Kubernetes sets it again.
		unstructured.RemoveNestedField(content, "metadata", "annotations", "deployment.kubernetes.io/revision")
		return content
	}
	return func(key string) bool {
		if before[key] == nil {
			return false
		}
		after, err := s.client(before[key]).Get(s.Context(), before[key].GetName(), metav1.GetOptions{})
		return err == nil && reflect.DeepEqual(contentOf(before[key]), contentOf(after))
	}
}
