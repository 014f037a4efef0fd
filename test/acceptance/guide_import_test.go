package acceptance

import "testing"

func TestAccImportGuide(t *testing.T) {
	w := appliedWithKubectl(t)
	w.quote("import-from-kubectl", `(?s)Warning: .*`, w.plan())
	w.replace("manifests/web.yaml", "replicas: 1", "replicas: 3")
	expectAdoptionInPlace(w)
	if tier, ok := w.get("Deployment.apps/NAMESPACE/web").GetLabels()["tier"]; ok {
		t.Errorf("the Deployment still has the label tier=%s", tier)
	}
	w.destroy()
	w.expectGone("Deployment.apps/NAMESPACE/web", "Service/NAMESPACE/web")
}

func TestAccImportGuideWithoutFiles(t *testing.T) {
	w := appliedWithKubectl(t)
	w.removeFile("manifests/web.yaml")
	w.runKubectl(w.code("-o yaml"))
	expectAdoptionInPlace(w)

	// What controllers have written into the export must not cause drift after a rollout.
	w.runKubectl(`
kubectl --namespace NAMESPACE rollout restart deployment web
kubectl --namespace NAMESPACE rollout status deployment web`)
	w.expectEmptyPlan()
}

// appliedWithKubectl follows the guide "Import what already runs" until the application runs.
func appliedWithKubectl(t *testing.T) walkthrough {
	t.Helper()
	w := newWalkthrough(t, "moving-to-component", "import", "legacy")
	w.runKubectl(w.code("apply -f manifests"))
	w.runKubectl("kubectl --namespace NAMESPACE rollout status deployment web")
	return w
}

// expectAdoptionInPlace applies the configuration, which must keep the objects and their pods.
func expectAdoptionInPlace(w walkthrough) {
	w.Helper()
	objects, pods := w.uids("Deployment.apps/NAMESPACE/web", "Service/NAMESPACE/web"), w.pods()
	w.expectSays(w.apply(), "2 to adopt")
	w.expectSame(objects)
	w.expectPods(pods)
}
