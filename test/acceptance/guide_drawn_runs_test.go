package acceptance

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Drawn runs end alike as ordinary commands and in terraform test, and leave the same objects. The draw has none of the
// differences of [TestAccWhatDiffersInATest].
func TestAccDrawnRunsOfATest(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	for _, seed := range testneed.Seeds(60, 1, 2, 3, 4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			files := drawTestFiles(seed)
			t.Logf("%+v", files)

			ordinary := newStory(t, "runs")
			tested := ordinary.inOtherNamespace()
			want, got := ordinary.playAsCommands(files), tested.playAsTest(files)

			if diff := gocmp.Diff(want, got); diff != "" {
				t.Errorf("the runs end differently (-commands +test):\n%s", diff)
			}
			if diff := gocmp.Diff(ordinary.leftBehind(), tested.leftBehind()); diff != "" {
				t.Errorf("other objects are left (-commands +test):\n%s", diff)
			}
		})
	}
}

// inOtherNamespace returns a second configuration with a namespace and a group of its own.
func (s *story) inOtherNamespace() *story {
	other := s.another()
	other.namespace, other.group = s.namespace+"-test", "test."+s.group
	return other
}

// runOutcome is how a run has ended.
type runOutcome struct {
	// Errors are the titles of its errors.
	Errors []string
	// Result is the output of the module; empty if it is unknown, and after an error.
	Result string
}

// teardown labels the end of a file's teardown.
const teardown = "teardown"

func labelOfRun(i int) string { return fmt.Sprintf("run_%d", i+1) }

func nameOfTestFile(i int) string { return fmt.Sprintf("tests/file_%d.tftest.hcl", i+1) }

// anonymous replaces the names of the story in a text.
func (s *story) anonymous(text string) string {
	return strings.NewReplacer(s.group, "GROUP", s.namespace, "NAMESPACE").Replace(text)
}

// playAsCommands plays the runs of each file, and destroys what they have applied. It returns their ends by file and label.
func (s *story) playAsCommands(files [][]drawnRun) map[string]runOutcome {
	s.Helper()
	s.useCLI(testneed.Program(s.T, "terraform-current"))
	s.writeTestedModule()

	ends := map[string]runOutcome{}
	for i, runs := range files {
		folders := []string{"."}
		for j, run := range runs {
			end := s.playCommand(run)
			ends[nameOfTestFile(i)+" "+labelOfRun(j)] = end
			if run.setup != "" {
				folders = append(folders, run.setup)
			}
			if len(end.Errors) > 0 {
				break
			}
		}

		for _, folder := range folders {
			s.terraform(0, "-chdir="+folder, "destroy", "-no-color", "-input=false", "-auto-approve")
		}
	}
	return ends
}

var errorTitle = regexp.MustCompile(`(?m)^Error: (.*)$`)

// playCommand saves the plan of a run, and applies it if the run does.
func (s *story) playCommand(run drawnRun) runOutcome {
	s.Helper()
	folder := "-chdir=" + cmp.Or(run.setup, ".")
	if run.setup == "" {
		s.file("terraform.tfvars", run.variables())
	}

	result := s.runOnce(folder, "plan", "-no-color", "-input=false", "-out=saved.tfplan")
	if result.ExitCode == 0 && run.command == "apply" {
		result = s.runOnce(folder, "apply", "-no-color", "-input=false", "saved.tfplan")
	}

	var end runOutcome
	switch {
	case result.ExitCode != 0:
		for _, found := range errorTitle.FindAllStringSubmatch(result.Stderr, -1) {
			end.Errors = append(end.Errors, s.titleOfError(found[1]))
		}
	case run.command == "plan":
		var plan printedResult
		s.succeeds(json.Unmarshal([]byte(s.terraform(0, "show", "-json", "saved.tfplan")), &plan))
		end.Result = s.anonymous(plan.OutputChanges.Result.After)
	case run.setup == "":
		var state printedResult
		s.succeeds(json.Unmarshal(contentOf(s.path, "terraform.tfstate"), &state))
		end.Result = s.anonymous(state.Outputs.Result.Value)
	}
	return end
}

// titleOfError removes the story's names and the duration from the title of an error.
func (s *story) titleOfError(title string) string {
	title, _, _ = strings.Cut(title, " after ")
	return s.anonymous(title)
}

// printedResult is the output "result" in the JSON of a plan or a state.
type printedResult struct {
	OutputChanges struct{ Result struct{ After string } } `json:"output_changes"`
	Outputs       struct{ Result struct{ Value string } }
}

// playAsTest is like [story.playAsCommands], with one call of terraform test.
func (s *story) playAsTest(files [][]drawnRun) map[string]runOutcome {
	s.Helper()
	providerBlock := s.underTest()
	s.writeTestedModule()
	for i, runs := range files {
		text := providerBlock
		for j, run := range runs {
			text += run.block(labelOfRun(j))
		}
		s.file(nameOfTestFile(i), text)
	}
	s.terraform(0, "get")

	ends := map[string]runOutcome{}
	for line := range strings.Lines(s.runOnce("test", "-json", "-verbose").Stdout) {
		var event struct {
			Type       string
			File       string        `json:"@testfile"`
			Run        string        `json:"@testrun"`
			Plan       printedResult `json:"test_plan"`
			State      printedResult `json:"test_state"`
			Diagnostic struct{ Severity, Summary, Detail string }
		}
		s.succeeds(json.Unmarshal([]byte(line), &event))

		key := event.File + " " + cmp.Or(event.Run, teardown)
		end := ends[key]
		switch {
		case event.Diagnostic.Severity == "error":
			s.Logf("%s: %s: %s", key, event.Diagnostic.Summary, event.Diagnostic.Detail)
			ends[key] = runOutcome{Errors: append(end.Errors, s.titleOfError(event.Diagnostic.Summary))}
		case (event.Type == "test_plan" || event.Type == "test_state") && len(end.Errors) == 0:
			ends[key] = runOutcome{Result: s.anonymous(event.Plan.OutputChanges.Result.After + event.State.Outputs.Result.Value)}
		}
	}
	return ends
}

// leftBehind returns the IDs of the objects that [testedModule] or the provider have left in the cluster.
func (s *story) leftBehind() []string {
	s.Helper()
	var left []string
	for _, namespace := range []string{"NAMESPACE", "NAMESPACE-b"} {
		for _, kind := range []string{"ConfigMap", "Secret", "PersistentVolumeClaim", "Lease.coordination.k8s.io"} {
			resource, _ := s.resource(kind + "/" + namespace + "/all")
			list, err := resource.List(s.ctx, metav1.ListOptions{FieldSelector: "metadata.name!=kube-root-ca.crt"})
			s.succeeds(err)
			for _, item := range list.Items {
				left = append(left, kind+"/"+namespace+"/"+item.GetName())
			}
		}
	}

	for _, id := range []string{
		"ClusterRole.rbac.authorization.k8s.io/NAMESPACE",
		"CustomResourceDefinition.apiextensions.k8s.io/monitors.own.GROUP",
		"CustomResourceDefinition.apiextensions.k8s.io/monitors.setup.GROUP",
	} {
		if s.exists(id) {
			left = append(left, id)
		}
	}
	slices.Sort(left)
	return left
}
