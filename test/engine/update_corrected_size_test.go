package engine_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const requestedSize = "spec.resources.requests.storage"

// reportResize writes the status of a claim, as a storage driver does when it has worked on the current request.
func (r *rig) reportResize(id, capacity string) {
	r.Helper()
	claim := r.mustLive(id)
	patch := fmt.Appendf(nil, `{"status": {"allocatedResources": {"storage": %q}, "capacity": {"storage": %q}}}`,
		r.field(id, requestedSize), capacity)
	_, err := r.client(claim).Patch(r.Context(), claim.GetName(), types.MergePatchType, patch, metav1.PatchOptions{}, "status")
	r.must(err)
}

func TestACorrectedTemplateReachesOnlyClaimsThatHaveNotGrown(t *testing.T) {
	t.Parallel()
	const refused, grown = "PersistentVolumeClaim/data-db-0", "PersistentVolumeClaim/data-db-1"
	r := newRig(t)
	class := r.growingClass(true)
	database := func(size string) string {
		return strings.Replace(dbWith("replicas: 2,"), volumeClaim, claimOfClass(class, size), 1)
	}
	s := r.story("c", database("1Gi"))
	s.mustApply()
	s.unannounced = []string{r.place("StatefulSet.apps/NAMESPACE/db")} // Only a warning can say that it is recreated.
	s.write(database("2Ti"))
	s.mustApply()
	r.reportResize(refused, "1Gi")
	r.reportResize(grown, "2Ti")
	pods := r.runningPods()

	s.unannounced = nil
	s.write(database("2Gi"))
	_, err := s.plan()
	r.wantError(err, "update-policy: recreate-if-immutable")

	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.wantSays(s.planWarnings(), "data-db-0   1Gi -> 2Gi", "data-db-1   2Ti instead of 2Gi")
	s.mustApply()
	r.wantFields(map[string]any{refused + " " + requestedSize: "2Gi", grown + " " + requestedSize: "2Ti"})
	r.compare(pods, r.runningPods())
	s.wantNothingToDo()
}

func TestAManifestCorrectsARefusedRequest(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	class := r.growingClass(true)
	s := r.story("c", claimOfClass(class, "1Gi"))
	s.mustApply()
	s.write(claimOfClass(class, "2Ti"))
	s.mustApply()
	r.reportResize(dataClaim, "1Gi")

	s.write(claimOfClass(class, "1Gi"))
	_, err := s.plan()
	r.wantError(err, "The PVC has 1Gi, and asks for 2Ti", "a size above 1Gi")

	s.write(claimOfClass(class, "2Gi"))
	s.mustApply()
	r.reportResize(dataClaim, "2Gi")

	// A request by somebody else stays, also while the volume grows, until the manifest asks for more than the volume has.
	r.editAs("resizer", dataClaim, `{"spec": {"resources": {"requests": {"storage": "3Ti"}}}}`)
	r.reportResize(dataClaim, "2Gi")
	s.wantNothingToDo()

	s.write(claimOfClass(class, "3Gi"))
	s.mustApply()
	r.compare("3Gi", r.field(dataClaim, requestedSize))
	s.wantNothingToDo()
}
