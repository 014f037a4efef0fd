package engine_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/test/support/judge"
)

// The judge reads records and audit logs without the provider's code. If their form changed, it would find nothing.
func TestTheLawsNoticeAFalsifiedApply(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", generatedLogin+readingSecret("login", dbWith(""))+uploadsClaim+"\n---\n"+configMapX)
	s.mustApply()
	s.awaitBound("uploads")
	asProvider := func(id string) dynamic.ResourceInterface {
		return s.engine.Access().Cluster.Dynamic().Resource(s.typeOf(s.named(id)).Resource).Namespace(s.namespace)
	}

	watch := s.watchLaws()
	s.must(asProvider(uploadsID).Delete(t.Context(), "uploads", metav1.DeleteOptions{}))
	s.must(asProvider("Secret/login").Delete(t.Context(), "login", metav1.DeleteOptions{}))
	_, err := asProvider("ConfigMap/x").Patch(t.Context(), "x", types.MergePatchType, []byte(`{"data": {"k": "w"}}`), metav1.PatchOptions{})
	s.must(err)
	watch.End(t, judge.Output{})

	s.compare([]string{
		s.place("an update has destroyed " + uploadsID + ", although no delete policy has asked for that"),
		s.place("the generated password in Secret/NAMESPACE/login is lost, although its volume PersistentVolumeClaim/NAMESPACE/data-db-0 stays"),
		s.place("ConfigMap/NAMESPACE/x .data.k has changed, but the saved plan does not name the object"),
	}, judge.BrokenLaws(judge.Consent{}, watch, nil))
}
