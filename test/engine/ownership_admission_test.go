package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const (
	ownerLabel        = "terraform-provider-component/owner-id"
	mislabelledWeb    = "Admission changes the label " + ownerLabel + " of Deployment.apps/NAMESPACE/web."
	mislabelledObject = "Admission changes the ownership label of 1 object of component NAMESPACE/c"
)

// overwriteOwnerLabel does what a policy does that copies the labels of another component's Namespace.
func (r *rig) overwriteOwnerLabel(operations, resources string) {
	r.Helper()
	r.mutate(operations, resources, "/metadata/labels/terraform-provider-component~1owner-id", `"another"`)
}

func TestAdmissionChangesTheLabelOfNewObjects(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(theirConfig)
	r.overwriteOwnerLabel("CREATE", "deployments, secrets, jobs")
	manifests := serverSecret + loginMap + configPatch("", `ttl: "60"`) + workload("Deployment", "web", "") +
		hookJob("migrate", "pre-install", "") + hookJob("drain", "pre-delete", "")
	s := r.chartStory("c", manifests)

	s.compare("", text(s.mustApply().Warnings))
	s.compare("b25l", s.field("Secret/server", "data.k"))
	s.compare("", s.mustLive("ConfigMap/dns").GetLabels()[ownerLabel])
	for name, want := range map[string]int{"secrets/server": 2, "configmaps/login": 1} {
		s.compare(want, len(s.wire.all(func(q request) bool { return q.writes() && strings.HasSuffix(q.path, name) })))
	}

	// The copies that a policy engine makes have both marks.
	copied := s.parse("{apiVersion: v1, kind: ConfigMap, metadata: {name: copy}}")[0]
	copied.SetLabels(s.mustLive("Secret/server").GetLabels())
	copied.SetAnnotations(s.mustLive("Secret/server").GetAnnotations())
	s.create(canonical(copied.Object))
	before := s.versions("ConfigMap/copy")

	s.template(strings.Replace(manifests, "k: one", "k: two", 1))
	s.compare("", text(s.mustApply().Warnings))

	s.mustDestroy()
	for _, id := range []string{"Secret/server", "Deployment.apps/web", "Job.batch/drain"} {
		if s.live(id) != nil {
			t.Errorf("%s still exists", id)
		}
	}
	s.compare(before, s.versions("ConfigMap/copy"))
}

func TestAdmissionChangesTheLabelOfRecreatedObjects(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.growingClass(true)
	r.overwriteOwnerLabel("CREATE", "statefulsets, secrets")
	secret := strings.Replace(serverSecret, "name: server",
		"name: server, annotations: {terraform-provider-component/update-policy: recreate}", 1)
	s := r.story("c", secret+scaledDatabase("1Gi"))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()

	s.write(secret + scaledDatabase("2Gi"))
	s.unannounced = []string{r.place("StatefulSet.apps/NAMESPACE/db")} // Only a warning can say that it is recreated.
	s.compare("", text(s.mustApply().Warnings))

	s.write(strings.Replace(secret, "k: one", "k: two", 1) + scaledDatabase("2Gi") + failingLater)
	_, err := s.apply()
	s.wantError(err, "was rolled back")
	s.compare("b25l", s.field("Secret/server", "data.k"))

	s.write(secret + scaledDatabase("2Gi"))
	s.wantNothingToDo()
}

func TestAdmissionChangesTheLabelInEachWrite(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.overwriteOwnerLabel("CREATE, UPDATE", "deployments")
	s := r.story("c", workload("Deployment", "web", ""))

	result, err := s.apply()
	s.must(err)
	s.wantSays(text(result.Warnings), mislabelledObject, mislabelledWeb)
	s.compare(int64(1), s.field("Deployment.apps/web", "status.readyReplicas"))

	s.write(troubledWorkload("Deployment", "cluster.test/fail: not-ready"))
	s.timesOut(mislabelledWeb)
}

func TestAFailedPatchOfTheLabelOnlyWarns(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.overwriteOwnerLabel("CREATE", "deployments")
	s := r.story("c", workload("Deployment", "web", ""))
	s.failing(http.StatusForbidden, nthRequest(2, writesTo("deployments/web")))

	result, err := s.apply()
	s.must(err)
	s.wantSays(text(result.Warnings), mislabelledObject, mislabelledWeb, "could not set it again")
}
