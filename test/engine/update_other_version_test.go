package engine_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

const (
	versionedAutoscalerID = "HorizontalPodAutoscaler.autoscaling/web"
	// slowScaleDown is a field that autoscaling/v1 lacks.
	slowScaleDown = "behavior: {scaleDown: {stabilizationWindowSeconds: 42}}"
)

func versionedAutoscaler(version, spec string) string {
	return "{apiVersion: autoscaling/" + version + ", kind: HorizontalPodAutoscaler, metadata: {name: web}, " +
		"spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, " + spec + "}}"
}

// patchInVersion merges a partial manifest into its live object, in the API version of that manifest.
func (r *rig) patchInVersion(manager, manifest string) {
	r.Helper()
	obj := r.parse(manifest)[0]
	_, err := r.client(obj).Patch(r.Context(), obj.GetName(), types.MergePatchType, []byte(canonical(obj.Object)),
		metav1.PatchOptions{FieldManager: manager})
	r.must(err)
}

func TestAnUpdateRemovesAnEditInAnotherVersion(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", versionedAutoscaler("v1", "maxReplicas: 9"))
	s.mustApply()
	s.patchInVersion("kubectl-patch", versionedAutoscaler("v2", "minReplicas: 7, "+slowScaleDown))

	// The manifest's version lacks behavior, so the plan cannot announce its removal.
	s.write(versionedAutoscaler("v1", "maxReplicas: 10"))
	said := s.plannedDetails() + s.planWarnings()
	s.wantSays(said, "minReplicas")
	s.wantOmits(said, "behavior")
	s.mustApply()
	s.wantFields(map[string]any{
		versionedAutoscalerID + " spec.minReplicas":                                   int64(1),
		versionedAutoscalerID + " spec.behavior.scaleDown.stabilizationWindowSeconds": int64(42),
	})
}

// The API server can only remove behavior while our entry of managedFields has the former manifest's version.
func TestAnUpdateToAnotherVersionRemovesEditsAndFormerFields(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", versionedAutoscaler("v2", "maxReplicas: 9, "+slowScaleDown))
	s.mustApply()
	s.patchInVersion("kubectl-patch", versionedAutoscaler("v1", "minReplicas: 7"))

	s.write(versionedAutoscaler("v1", "maxReplicas: 9"))
	s.mustApply()
	s.wantFields(map[string]any{
		versionedAutoscalerID + " spec.minReplicas": int64(1),
		versionedAutoscalerID + " spec.behavior":    nil,
	})
}

func TestARollbackReturnsAnEditInAnotherVersion(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", versionedAutoscaler("v1", "maxReplicas: 9"))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	s.patchInVersion("kubectl-patch", versionedAutoscaler("v2", "minReplicas: 7"))

	s.write(versionedAutoscaler("v1", "maxReplicas: 10") + failingJob)
	_, err := s.apply()
	s.wantError(err, "was rolled back")
	s.wantFields(map[string]any{
		versionedAutoscalerID + " spec.minReplicas": int64(7),
		versionedAutoscalerID + " spec.maxReplicas": int64(9),
	})

	// The field is kubectl's again, so the next plan announces its removal, too.
	s.write(versionedAutoscaler("v1", "maxReplicas: 10"))
	s.wantSays(s.plannedDetails(), "minReplicas", "kubectl-patch")
}

func TestATakeoverWritesOnlyWhatItHasRead(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	read := r.create(annotatedMap("x", "", "a"))[0]
	r.edit("ConfigMap/x", `{"data": {"more": "b"}}`)
	takeOver := func(fromAll bool) error {
		takes := func(metav1.ManagedFieldsEntry) bool { return fromAll }
		_, err := r.engine.Access().Cluster.TakeOver(t.Context(), r.typeOf(read), read, takes, nil)
		return err
	}

	r.must(takeOver(false))
	r.compare([]string(nil), r.wire.all(writes))
	r.compare(cluster.Conflict, cluster.ReasonOf(takeOver(true)))
}

func TestFieldsOfACustomResourceAreTakenOverInEveryVersion(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(evolvingCRD("x-kubernetes-preserve-unknown-fields: true", "v1beta1", "v1"))
	widget := func(version, spec string) string { return evolvingWidget(version, "w", spec) }
	wantSpec := func(spec string) {
		t.Helper()
		r.compare(r.asJSON(spec), r.asJSON(canonical(r.field("Widget.GROUP/w", "spec"))))
	}

	// In an adoption, the provider has no entry yet, and the others disagree about the version.
	r.apply("helm", widget("v1beta1", "size: 1, ofHelm: a"))
	r.patchInVersion("kubectl-patch", widget("v1", "byHand: a, ignored: a"))
	r.patchInVersion("operator", widget("v1", "ofOperator: a"))
	s := r.story("c", widget("v1beta1", "size: 1"))
	s.component.IgnoreFields = component.FieldPaths{"*": {"/spec/ignored"}}
	s.wantSays(s.planWarnings(), "ofHelm", "byHand")
	s.mustApply()
	wantSpec("{size: 1, ignored: a, ofOperator: a}")

	r.patchInVersion("kubectl-patch", widget("v1", "byHand: b"))
	s.write(widget("v1beta1", "size: 2"))
	s.wantSays(s.plannedDetails(), "byHand")
	s.mustApply()
	wantSpec("{size: 2, ignored: a, ofOperator: a}")
}
