package acceptance

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"oras.land/oras-go/v2/registry/remote"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// recipe returns the first block below a heading of a guide, for the namespace of the story.
func (s *story) recipe(guide, heading string) string {
	s.Helper()
	below := regexp.MustCompile("(?s)\n#+ " + regexp.QuoteMeta(heading) + "\n.*?```\\w+\n(.*?)```")
	match := below.FindStringSubmatch(s.fileOfRepository("templates/guides/" + guide + ".md.tmpl"))
	if match == nil {
		s.Fatalf("the guide %s has no recipe %q", guide, heading)
	}
	return strings.ReplaceAll(match[1], `"shop"`, `"NAMESPACE"`)
}

// databaseChart has a StatefulSet, its generated password, and a hook for installations and upgrades.
const databaseChart = minimalChart + `
-- chart/values.yaml --
tag: "1"
-- chart/templates/NOTES.txt --
Connect to port 5432.
-- chart/templates/all.yaml --
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: {{ randAlphaNum 16 | quote }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "registry.example/db:{{ .Values.tag }}", envFrom: [{secretRef: {name: db}}]}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "post-install,post-upgrade"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example/migrate:1"}]}}}
`

const (
	databaseClaim = "PersistentVolumeClaim/NAMESPACE/data-db-0"
	databaseHook  = "Job.batch/NAMESPACE/migrate"
)

func TestAccRecipesForLabelsAndVolumes(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "recipes")
	s.files(databaseChart)
	s.file("namespace.tf", s.recipe("helm-charts", "Label a chart's namespace"))
	s.chart("depends_on = [component.namespace]")
	s.apply()
	if got := s.field("Namespace/NAMESPACE", "metadata", "labels", "istio-injection"); got != "enabled" {
		t.Errorf("the namespace has the label %v", got)
	}
	follow := func(heading string) {
		s.file("main.tf", strings.Replace(s.recipe("helm-charts", heading), "post_build {", "depends_on = [component.namespace]\npost_build {", 1))
		s.apply()
	}

	pod, ran := s.uids("Pod/NAMESPACE/db-0"), s.uids(databaseHook)
	follow("Label all objects")
	s.expectSame(pod)
	s.expectOther(ran)
	for _, id := range []string{"Secret/NAMESPACE/db", "StatefulSet.apps/NAMESPACE/db", databaseHook} {
		if got := s.field(id, "metadata", "labels", "team"); got != "checkout" {
			t.Errorf("%s has the label %v", id, got)
		}
	}

	follow("Delete a StatefulSet's PVCs with it")
	said := s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve", "-target=component.web")
	s.expectSays(said, "will be deleted with its data", databaseClaim)
	s.eventually("the claim is gone", func() bool { return !s.exists(databaseClaim) })
	s.destroy("namespace")
	s.expectGone("Namespace/NAMESPACE")
}

func TestAccRecipeForANamespaceWithAClaim(t *testing.T) {
	s := newStory(t, "recipes")
	s.file("main.tf", s.recipe("helm-charts", "Label a chart's namespace"))
	s.apply()
	s.create(map[string]any{
		"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": map[string]any{"name": "data-db-0"},
		"spec": map[string]any{
			"accessModes": []any{"ReadWriteOnce"}, "resources": map[string]any{"requests": map[string]any{"storage": "1Gi"}},
		},
	})
	s.expectSays(problems(s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve")), "PersistentVolumeClaim/data-db-0")
	s.expectExists(databaseClaim)
	s.delete(databaseClaim)
	s.destroy("namespace")
	s.expectGone("Namespace/NAMESPACE")
}

// The usual case: the chart is installed first, and somebody wants the label later.
func TestAccRecipeForANamespaceThatExists(t *testing.T) {
	s := newStory(t, "recipes")
	s.makeNamespace()
	s.file("main.tf", s.recipe("helm-charts", "Label a chart's namespace"))
	s.apply()
	if got := s.field("Namespace/NAMESPACE", "metadata", "labels", "istio-injection"); got != "enabled" {
		t.Errorf("the namespace has the label %v", got)
	}
	s.expectSays(s.destroy("namespace"), "Namespace/NAMESPACE it existed before the component")
	s.expectExists("Namespace/NAMESPACE")
}

func TestAccRecipesForTheDaysAfter(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "recipes")
	s.files(databaseChart)
	s.chart()
	s.apply()
	notes := regexp.MustCompile(`echo '(.*)'`).FindStringSubmatch(s.recipe("helm-charts", "Read a chart's notes"))[1]
	s.file("notes.tf", `output "notes" { value = `+notes+` }`)
	s.chart(`values = { tag = "2" }`)
	s.expectSays(s.apply(), "Connect to port 5432.")
	s.removeFile("notes.tf")

	// Going back, and any other value, run the upgrade hook.
	for _, values := range []string{"", `values = { _rerun = 1 }`} {
		ran := s.uids(databaseHook)
		s.chart(values)
		s.apply()
		s.expectOther(ran)
	}
	s.expectSays(s.plugin(0, "history web"), "shop-1.2.3")

	// The destroy leaves the volume and its password, and the next installation uses both.
	const secret = "Secret/NAMESPACE/db"
	password, kept := s.field(secret, "data", "password"), s.uids(databaseClaim, secret)
	s.expectSays(s.destroy(), "PersistentVolumeClaim/NAMESPACE/data-db-*", secret+" it may have the password for",
		"kubectl get persistentvolumeclaim,secret -n NAMESPACE -l terraform-provider-component/left-by=")
	s.apply()
	s.expectSame(kept)
	if s.field(secret, "data", "password") != password {
		t.Error("the next installation has another password for the same volume")
	}
	s.destroy()
}

func TestAccRecipeForAJobOfTheManifests(t *testing.T) {
	s := newStory(t, "recipes")
	s.file("manifests/job.yaml", `{apiVersion: batch/v1, kind: Job, metadata: {name: migrate},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example/migrate:1"}]}}}}`)
	s.component()
	s.apply()
	ran := s.uids(databaseHook)
	s.delete(databaseHook)
	s.apply()
	s.expectOther(ran)
	s.destroy()
}

func TestAccRecipeForTheRenderedYAML(t *testing.T) {
	s := newStory(t, "recipes")
	s.files(databaseChart)
	s.replace("chart/templates/all.yaml", "  selector:", "  replicas: many\n  selector:")
	s.chart()
	s.expectSays(s.refused(), ".spec.replicas")
	s.file("main.tf", s.recipe("helm-charts", "See the rendered YAML"))
	s.expectSays(s.plan(), `"kind": "StatefulSet"`, `"replicas": "many"`)
}

// Ephemeral variables stand in for the provider of AWS, and a registry with a password for ECR.
func TestAccRecipeForAnEphemeralToken(t *testing.T) {
	s := newStory(t, "recipes")
	const first, second = "token-of-the-plan", "token-of-the-apply"
	content := registry.New("", "")
	open := httptest.NewServer(content)
	t.Cleanup(open.Close)
	repository, err := remote.NewRepository(strings.TrimPrefix(open.URL, "http://") + "/shop")
	s.succeeds(err)
	repository.PlainHTTP = true
	_, err = registry.Push(s.ctx, repository, map[string]string{"a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"}, "v1")
	s.succeeds(err)
	used := make(chan string, 1000)
	private := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, token, given := r.BasicAuth()
		if !given {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		used <- token
		content.ServeHTTP(w, r)
	}))
	t.Cleanup(private.Close)

	address := "oci://" + strings.TrimPrefix(private.URL, "http://")
	block := regexp.MustCompile(`(?s)registry \{.*?\}`).FindString(s.recipe("sources", "Log in to ECR"))
	block = regexp.MustCompile(`oci://[^"]+"`).ReplaceAllString(block, address+"\"\nplain_http = true")
	s.option(strings.ReplaceAll(block, "ephemeral.aws_ecr_authorization_token.this.", "var."))
	s.file("main.tf", webComponent(`source = { oci = { url = "`+address+`/shop", tag = "v1" } }`)+
		"variable \"user_name\" { default = \"AWS\" }\nvariable \"password\" { ephemeral = true }\n")
	s.plan("-out=saved.tfplan", "-var=password="+first)
	for len(used) > 0 {
		<-used
	}
	s.dir = s.dir.With("TF_VAR_password=" + second)
	s.applySaved(0)
	if len(used) == 0 || <-used != second {
		t.Error("the apply has not used its own token")
	}
	s.expectEmptyPlan()
	state, err := os.ReadFile(filepath.Join(s.path, "terraform.tfstate"))
	s.succeeds(err)
	s.expectNoLeak("the state and the plan", string(state)+s.terraform(0, "show", "-json", "saved.tfplan"), first, second)
	s.destroy()
}
