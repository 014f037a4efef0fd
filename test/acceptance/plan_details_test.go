package acceptance

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// writeScalableChart writes a chart with a hook. Its values are the tag of the image, and the replicas.
func (s *story) writeScalableChart() {
	s.files(minimalChart)
	workload := strings.NewReplacer("web:1", "web:{{ .Values.tag }}", "spec: {selector", "spec: {replicas: {{ .Values.replicas }}, selector")
	s.file("chart/templates/all.yaml", strings.Join([]string{
		workload.Replace(workloadWith("web", "")),
		settingsWith("a: a"),
		drawnJob("migrate", `helm.sh/hook: "pre-install,pre-upgrade"`),
	}, "---"))
}

func TestAccPlanTellsOnlyOfThisChange(t *testing.T) {
	testneed.In(t, testneed.CLIs, testneed.Versions)
	s := newStory(t, "onechange")
	s.writeScalableChart()
	s.chart("values = { tag = 1, replicas = 2 }")
	s.expectOmits(s.applyApproved(), "object_list", "created (")

	s.chart("values = { tag = 2, replicas = 2 }")
	s.expectDetails(s.applyApproved(),
		"Deployment.apps/NAMESPACE/web: restarts 2 pods",
		`Deployment.apps/NAMESPACE/web: .spec.template.spec.containers[web].image: "registry.example/web:1" -> "registry.example/web:2"`,
		"pre-upgrade hook: Job.batch/NAMESPACE/migrate")

	ofEarlierApplies := []string{"image", "restarts", "created (", "updated ("}
	s.chart("values = { tag = 2, replicas = 3 }")
	said := s.plan()
	s.expectDetails(said, "Deployment.apps/NAMESPACE/web: .spec.replicas: 2 -> 3", "pre-upgrade hook: Job.batch/NAMESPACE/migrate")
	s.expectOmits(said, append(ofEarlierApplies, "object_list")...)

	const ending = `object_list = [ - "ConfigMap/NAMESPACE/settings", - "Deployment.apps/NAMESPACE/web", - "Job.batch/NAMESPACE/migrate", ]`
	s.expectSays(s.plan("-replace=component.web"), ending, "ConfigMap/NAMESPACE/settings: to add")

	importer := s.another()
	importer.writeScalableChart()
	importer.chart("values = { tag = 2, replicas = 2 }")
	importer.file("import.tf", "import {\n  to = component.web\n  id = \"NAMESPACE/web\"\n}\n")
	said = importer.plan()
	s.expectSays(said, strings.ReplaceAll(ending, "- ", ""))
	s.expectOmits(said, ofEarlierApplies...)

	said = s.destroy()
	s.expectSays(said, ending)
	s.expectOmits(said, ofEarlierApplies...)
}

// Programs read the entries from the state. Terraform lets an output have them only if it says that they are no secret.
func TestAccEntriesInAnOutput(t *testing.T) {
	testneed.In(t, testneed.CLIs, testneed.Versions)
	s := newStory(t, "entries")
	s.writeScalableChart()
	s.file("outputs.tf", `output "last" { value = nonsensitive(component.web.changes) }`)
	for _, tag := range []string{"1", "2"} {
		s.chart("values = { tag = " + tag + ", replicas = 2 }")
		s.terraform(0, approved...)
	}
	s.expectEmptyPlan("-refresh=false")

	want := map[string]string{
		s.place("ConfigMap/NAMESPACE/settings"):  "created (1)",
		s.place("Deployment.apps/NAMESPACE/web"): "updated (2): .spec.template.spec.containers[web].image; restarts 2 pods",
		s.place("Job.batch/NAMESPACE/migrate"):   "ran again (2)",
	}
	var got map[string]string
	s.succeeds(json.Unmarshal([]byte(s.terraform(0, "output", "-json", "last")), &got))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the output (-want +got):\n%s", diff)
	}

	s.file("outputs.tf", `output "last" { value = component.web.changes }`)
	s.expectSays(problems(s.refused()), "Output refers to sensitive values")
}

// With render_at_apply, the entries are unknown. So the lines of "details" about data must stop the apply.
func TestAccPlanKeepsDataThatALookupDrops(t *testing.T) {
	const claim = "PersistentVolumeClaim/NAMESPACE/data"
	s := newStory(t, "lookupdata")
	s.files(minimalChart)
	s.file("chart/templates/all.yaml", `{{ if not (lookup "v1" "ConfigMap" .Release.Namespace "external") }}`+
		disposableClaimManifest("data")+"{{ end }}\n---"+drawnSettings("version", "{{ .Values.tag }}"))
	s.chart("render_at_apply = true", "values = { tag = 1 }")
	s.terraform(0, approved...)

	s.chart("render_at_apply = true", "values = { tag = 2 }")
	s.expectOmits(s.plan("-out=saved.tfplan"), claim)
	s.create(s.manifests("{apiVersion: v1, kind: ConfigMap, metadata: {name: external}}")[0])
	s.expectSays(s.applySaved(failure), "inconsistent final plan", claim)
	s.expectExists(claim)

	s.expectDetails(s.applyApproved(), claim+": may be deleted with its data")
	s.expectGone(claim)
}

// No refresh has put the drift into the state while the component had the policy.
func TestAccPlanShowsDriftAfterOnce(t *testing.T) {
	s := newStory(t, "afteronce")
	s.files(onceChart)
	s.chart(installedOnce, `values = { tag = "1" }`)
	s.terraform(0, approved...)
	s.set(onceTool, "7", "data", "tag")
	s.delete(onceExtra)
	s.expectSilence()

	s.chart(`values = { tag = "1" }`)
	s.expectDetails(s.applyApproved(),
		onceExtra+": deleted outside Terraform; to add",
		onceTool+": changed outside Terraform",
		onceTool+`: .data.tag: "7" -> "1"`)
	s.expectToolAt("1")
}

// The report learns from the provider which fields repeat a Secret.
func TestAccReportHidesOwnSecrets(t *testing.T) {
	s := newStory(t, "ownsecrets")
	s.files(repeatedPasswords)
	s.component()
	created := s.reportOfPlan("markdown")
	s.expectSays(created, `.data.user: "orders"`, ".data.url: ")
	s.terraform(0, approved...)

	s.set("ConfigMap/NAMESPACE/settings", "edited", "data", "user")
	s.replace("manifests/app.yaml", "hunter2-one", "hunter2-two")
	updated := s.reportOfPlan("markdown")
	s.expectSays(updated, `"edited"`, ".data.url")
	s.expectOmits(created+updated, "hunter2")
}
