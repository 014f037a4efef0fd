package policies_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// late is unknown in each plan, because no test applies it.
const late = `resource "terraform_data" "late" { input = "late" }`

// inCluster returns the example of policies with a namespace of its own. Its variables are in a file.
func inCluster(t *testing.T) (w *workspace, namespace string) {
	t.Helper()
	kubeconfig := os.Getenv("COMPONENT_TEST_KUBECONFIG")
	if kubeconfig == "" {
		t.Skip("the plans need a cluster: see scripts/with-cluster")
	}

	w = newWorkspace(t, "policies")
	namespace = fmt.Sprintf("unknown-%08x", rand.Uint32())
	w.write("terraform.tfvars", fmt.Sprintf("kubeconfig = %q\nnamespace = %q\n", kubeconfig, namespace))
	return w, namespace
}

func (w *workspace) write(name, content string) {
	w.Helper()
	if err := os.WriteFile(filepath.Join(w.path, name), []byte(content), 0o600); err != nil {
		w.Fatal(err)
	}
}

// find returns the first match of a pattern in a file.
func (w *workspace) find(path, pattern string) string {
	w.Helper()
	content, err := os.ReadFile(path)
	found := regexp.MustCompile(pattern).Find(content)
	if found == nil {
		w.Fatalf("%s has no match of %s: %v", path, pattern, err)
	}
	return string(found)
}

// An edit replaces a text in a file of the example.
type edit struct{ file, before, after string }

func TestPoliciesBesideUnknownValues(t *testing.T) {
	applied, namespace := inCluster(t)
	ownNamespace := "{apiVersion: v1, kind: Namespace, metadata: {annotations: {terraform-provider-component/delete-policy: delete}, " +
		"name: " + namespace + "-more}}\n---\n"
	applied.write("manifests/more.yaml", ownNamespace+"{apiVersion: v1, kind: ConfigMap, metadata: {name: more}, data: {a: b}}")
	applied.terraform("apply", "-input=false", "-auto-approve")
	applied.write("late.tf", late)

	var (
		unknownStatus = edit{"main.tf", "  post_build {", "  on_not_ready = \"warn\"\n  post_build {"}
		unknownPolicy = edit{"main.tf", "  post_build {", "  delete_policy = terraform_data.late.id == \"\" ? \"Orphan\" : \"Delete\"\n  post_build {"}
		variable      = edit{"main.tf", "version = var.release", "version = var.release, late = terraform_data.late.output"}
		unknownMap    = edit{"manifests/more.yaml", "a: b", `a: "${late}"`}
		unknownPVC    = edit{"manifests/app.yaml", "  name: data\n", "  name: data\n  labels: {a: \"${late}\"}\n"}
		unknownImage  = edit{"manifests/app.yaml", "${version}", "${late}"}
		unknownNames  = edit{"manifests/more.yaml", "name: more", `name: "${late}"`}

		noPVC       = edit{"manifests/app.yaml", "  name: data\n", "  name: other\n"}
		noNamespace = edit{"manifests/more.yaml", "-more}", "-other}"}
		latest      = edit{"manifests/app.yaml", "${version}", "latest"}
		noLimit     = edit{"manifests/app.yaml", "memory: 64Mi", "cpu: 1"}
		recreate    = edit{"manifests/app.yaml", "  selector:\n", "  strategy: {type: Recreate}\n  selector:\n"}
	)
	const (
		pvcLeaves       = "PersistentVolumeClaim/NAMESPACE/data would leave the component"
		namespaceLeaves = "Namespace/NAMESPACE-more would leave the component"
		unknownDowntime = "downtime is known only after the apply"
		unknownObjects  = "the objects are known only after the apply"
	)
	violations := []edit{noPVC, noNamespace, latest, noLimit, recreate}
	ofObjects := []string{
		`Deployment.apps/NAMESPACE/web: container web has no limit for memory`,
		`Deployment.apps/NAMESPACE/web: container web has an image without a version`,
		namespaceLeaves,
		pvcLeaves,
	}
	all := append(slices.Clone(ofObjects), "Downtime: Deployment web")

	for name, test := range map[string]struct {
		edits      []edit
		deny, warn []string
	}{
		"the status is unknown":       {append([]edit{unknownStatus}, violations...), all, nil},
		"no object uses the variable": {append([]edit{variable}, violations...), all, nil},
		"a policy is unknown":         {append([]edit{unknownPolicy}, violations...), ofObjects, []string{unknownDowntime}},
		"another object is unknown": {
			append([]edit{variable, unknownMap}, violations...), ofObjects,
			[]string{"ConfigMap/NAMESPACE/more is known only after the apply", unknownDowntime},
		},
		"a PVC with unknown content does not leave": {
			[]edit{variable, unknownPVC}, nil,
			[]string{"PersistentVolumeClaim/NAMESPACE/data is known only after the apply", unknownDowntime},
		},
		"a workload cannot be checked": {
			[]edit{variable, unknownImage, noLimit}, nil,
			[]string{"Deployment.apps/NAMESPACE/web is known only after the apply", unknownDowntime},
		},
		"all objects are unknown": {[]edit{variable, unknownNames}, nil, []string{unknownDowntime, unknownObjects}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := applied.copy(t)
			for _, e := range test.edits {
				w.replace(e.file, e.before, e.after)
			}
			w.expectVerdicts(namespace, test.deny, test.warn)
		})
	}

	t.Run("a generated name hides no data that leaves", func(t *testing.T) {
		t.Parallel()
		w := applied.copy(t)
		w.useChart(`{apiVersion: v1, kind: ConfigMap, metadata: {name: "a-{{ randAlpha 5 | lower }}"}}`)
		leaving := []string{"Data deleted: Namespace NAMESPACE-more", "Left in the cluster: PersistentVolumeClaim data"}
		w.expectVerdicts(namespace, leaving, []string{unknownObjects})
	})

	t.Run("the replacement of a chart with a lookup loses no data", func(t *testing.T) {
		t.Parallel()
		w := applied.copy(t)
		w.useChart(ownNamespace + w.find(filepath.Join(w.path, "manifests/app.yaml"), `(?s).*---\n`) +
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: more}, data: {a: "{{ len (lookup "v1" "Secret" .Release.Namespace "a") }}"}}`)
		w.expectVerdicts(namespace, []string{replacedWeb}, []string{unknownObjects}, "-replace=component.web")
	})

	t.Run("a destroy is denied", func(t *testing.T) {
		t.Parallel()
		w := applied.copy(t)
		w.replace(unknownStatus.file, unknownStatus.before, unknownStatus.after)
		w.expectVerdicts(namespace, []string{namespaceLeaves, pvcLeaves}, nil, "-destroy")
	})
}

// useChart turns the folder of manifests into a chart with one template.
func (w *workspace) useChart(template string) {
	w.Helper()
	if err := os.Mkdir(filepath.Join(w.path, "manifests/templates"), 0o700); err != nil {
		w.Fatal(err)
	}
	w.write("manifests/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}")
	w.write("manifests/templates/all.yaml", template)
}

// copy returns a workspace with the same files and state, and with the rule about downtime.
func (w *workspace) copy(t *testing.T) *workspace {
	t.Helper()
	other := workspaceOf(t, w.path)
	other.data = append(other.data, filepath.Join(other.path, "no-downtime.json"))
	return other
}

// expectVerdicts checks both rules with one plan. The wanted verdicts lack the address of the component.
func (w *workspace) expectVerdicts(namespace string, deny, warn []string, flags ...string) {
	w.Helper()
	plan := w.planJSON(flags...)
	for rule, verdicts := range map[string][]string{"deny": deny, "warn": warn} {
		var want []string
		for _, verdict := range verdicts {
			want = append(want, "component.web: "+strings.ReplaceAll(verdict, "NAMESPACE", namespace))
		}
		slices.Sort(want)
		if got := w.verdictsOn(plan, rule); !slices.Equal(got, want) {
			w.Errorf("%s says %q, want %q", rule, got, want)
		}
	}
}

// Terraform checks an unknown condition only after the objects are deployed.
func TestPostconditionsFailThePlanBesideUnknownObjects(t *testing.T) {
	const condition = `(?s)condition = .*?\]\)`
	for _, source := range []string{examples + "/policies/main.tf", "../../templates/guides/pipelines.md.tmpl"} {
		t.Run(filepath.Base(source), func(t *testing.T) {
			t.Parallel()
			w, _ := inCluster(t)
			w.replace("main.tf", w.find(filepath.Join(w.path, "main.tf"), condition), w.find(source, condition))
			w.write("late.tf", late)
			w.replace("main.tf", "version = var.release", "version = var.release, late = terraform_data.late.output")
			// Both objects sort before the Deployment web.
			w.write("manifests/unknown.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "${late}"}}`+"\n---\n"+
				`{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, labels: {a: "${late}"}}}`)
			w.terraform("plan", "-input=false")

			w.replace("manifests/app.yaml", "  selector:\n", "  replicas: 11\n  selector:\n")
			result, err := w.dir.Run(t.Context(), "plan", "-input=false", "-no-color")
			if err != nil || result.ExitCode == 0 || !strings.Contains(result.Stderr, "more than ten replicas") {
				t.Errorf("the plan does not fail: %v, %+v", err, result)
			}
		})
	}
}

func TestTheReportGetsOnlyAKnownDiagram(t *testing.T) {
	testneed.Program(t, "jq")
	w, _ := inCluster(t)
	w.write("late.tf", late+"\n"+`output "diagram" { value = provider::component::diagram(nonsensitive(component.web.objects)) }`)
	appended := func() string {
		w.write("plan.json", w.planJSON())
		line := w.find(examples+"/pull-request-report/README.md", `.*jq .*`)
		command := exec.CommandContext(t.Context(), "sh", "-ec", ": > report.md; "+line+"; cat report.md")
		command.Dir = w.path
		out, err := command.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return string(out)
	}

	w.replace("main.tf", "  post_build {", "  on_not_ready = \"warn\"\n  post_build {")
	if got := appended(); !regexp.MustCompile("(?s)^\n```mermaid\nflowchart.*web.*\n```\n$").MatchString(got) {
		t.Errorf("beside an unknown status, the report gets %q", got)
	}

	w.replace("main.tf", "version = var.release", "version = terraform_data.late.output")
	if got := appended(); got != "" {
		t.Errorf("for an unknown diagram, the report gets %q", got)
	}
}
