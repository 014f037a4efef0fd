package acceptance

import (
	"fmt"
	"maps"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// Either the plan of a replacement fails, or its apply succeeds: it never stops after its deletion. Each tenth seed
// uses OpenTofu.
func TestAccDrawnReplacements(t *testing.T) {
	acceptance(t)
	for _, seed := range testneed.Seeds(200, 4, 9, 10, 12, 16, 22, 46, 58, 59, 74, 442371484, 963632908) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := newStory(t, "replaced")
			if seed%10 == 0 {
				s.useCLI(testneed.Program(t, "tofu"))
			}
			replacementStory{s, drawReplacement(seed)}.play()
		})
	}
}

type replacementStory struct {
	*story
	*drawnReplacement
}

func (s replacementStory) play() {
	// Without a hint from its plan, the create would refuse the component that still exists.
	if s.createsFirst && s.adoptionPolicy != "Always" {
		s.onOneMachine()
	}
	s.Logf("%s; %s gets %s; dropped in step %d: %s\n%s",
		s.cause, s.annotated, s.annotation, s.dropsAt, s.formerParts, s.archive(replacing))
	ofOthers := s.createObjectsOfOthers()
	s.livePast()

	claims := s.boundClaims()
	password := s.passwordOfVolume(claims)
	app := map[string]types.UID{}
	if !s.isSuspendedAt(installing) {
		app = s.uids(drawnApp.id())
	}
	if s.replaceBySavedPlan() {
		s.expectPlanOfInstallation()
	}

	s.expectExists(drawnApp.id())
	if s.sparesApp() {
		s.expectSame(app)
	} else {
		s.expectOther(app)
	}
	s.expectSame(claims)
	if password != nil && s.field(drawnLogin.id(), "data", "password") != password {
		s.Error("the volume has lost its password")
	}
	for id, version := range ofOthers {
		if s.get(id).GetResourceVersion() != version {
			s.Errorf("%s belongs to others, and was written", id)
		}
	}
}

// sparesApp reports whether the Service, which holds no data, is never deleted.
func (s replacementStory) sparesApp() bool {
	// A suspended component with a new name adopts nothing, so the former one deletes its objects afterwards.
	isHandedOver := s.createsFirst && (s.cause != byNewName || !s.isSuspendedAt(replacing))
	return s.collides || s.refusesFormerName() || isHandedOver || s.deletePolicy == "Orphan" || s.annotated == drawnApp.id()
}

// refusesFormerName reports whether a chart that checks Helm's marks finds the objects of a release with another name.
func (s replacementStory) refusesFormerName() bool {
	return s.checksMarks && s.cause == byNewName && !s.isSuspendedAt(installing)
}

// createObjectsOfOthers returns the resource versions of the objects that it creates.
func (s replacementStory) createObjectsOfOthers() map[string]string {
	s.makeNamespace()
	versions := map[string]string{drawnByHand.id(): s.create(s.manifests(drawnByHand.manifest())[0]).GetResourceVersion()}
	if s.hasNeighbour {
		neighbour := s.another()
		neighbour.file("manifests/theirs.yaml", drawnTheirs.manifest())
		neighbour.component()
		neighbour.replace("main.tf", `name      = "web"`, `name      = "neighbour"`)
		neighbour.terraform(0, approved...)
		versions[drawnTheirs.id()] = s.get(drawnTheirs.id()).GetResourceVersion()
	}
	return versions
}

// livePast takes the steps before the replacement. Other stories judge such applies, which takes further commands.
func (s replacementStory) livePast() {
	past := s.part(s.T)
	past.dir = s.dir.ObservedBy(nil)

	past.files(s.archive(installing))
	past.terraform(0, approved...)
	if s.archive(updating) != s.archive(installing) {
		past.files(s.archive(updating))
		past.terraform(0, approved...)
	}

	// The object may be a hook that has not run, or that is gone.
	if s.annotated != "" && s.exists(s.annotated) {
		s.patch(s.annotated, "kubectl-annotate", `{"metadata": {"annotations": {`+s.annotation+`}}}`)
	}
	if s.cause == byTaint {
		past.terraform(0, "taint", "-no-color", "component.web")
	}
}

// boundClaims returns the UIDs of the PVCs that have a volume.
func (s replacementStory) boundClaims() map[string]types.UID {
	resource, _ := s.resource("PersistentVolumeClaim/NAMESPACE/all")
	claims, err := resource.List(s.ctx, metav1.ListOptions{})
	s.succeeds(err)

	uids := map[string]types.UID{}
	for _, claim := range claims.Items {
		if phase, _, _ := unstructured.NestedString(claim.Object, "status", "phase"); phase == "Bound" {
			uids[live.ID(&claim)] = claim.GetUID()
		}
	}
	return uids
}

// passwordOfVolume returns the password of the database; nil if that has no volume.
func (s replacementStory) passwordOfVolume(claims map[string]types.UID) any {
	for _, name := range []string{"data", "data-db-0"} {
		if claims[s.place("PersistentVolumeClaim/NAMESPACE/"+name)] != "" {
			return s.field(drawnLogin.id(), "data", "password")
		}
	}
	return nil
}

// replaceBySavedPlan reports whether the component was replaced. Only objects of another owner may prevent that.
func (s replacementStory) replaceBySavedPlan() bool {
	s.files(s.archive(replacing))
	args := []string{"-out=saved.tfplan"}
	if s.cause == byFlag {
		args = append(args, "-replace=component.web")
	}
	// The chart fails before the plan can compare its objects with those of the neighbour.
	if s.refusesFormerName() {
		s.expectSays(s.refused(args...), foreignObject)
		s.Log("outcome: the chart refuses")
		return false
	}
	if s.collides {
		s.expectSays(s.refused(args...), drawnTheirs.id(), "NAMESPACE/neighbour")
		s.Log("outcome: the plan refuses")
		return false
	}

	plan := s.plan(args...)
	s.expectSays(plan, "1 to add", "1 to destroy")
	result := s.runOnce("apply", "-no-color", "-input=false", "saved.tfplan")
	if result.ExitCode != 0 {
		s.Fatalf("outcome: the apply fails\n%s\n%s%s", plan, result.Stdout, result.Stderr)
	}
	s.Log("outcome: the apply succeeds")
	return true
}

// expectPlanOfInstallation requires an empty plan. As after an installation, a lookup may first have to find what the
// apply has made. That takes another apply, which must change a ConfigMap that follows such a lookup.
func (s replacementStory) expectPlanOfInstallation() {
	if s.isSuspendedAt(replacing) {
		s.expectEmptyPlan()
		s.files(s.archive(resuming))
		s.terraform(0, approved...)
	}

	next := s.runOnce("plan", "-no-color", "-input=false", "-detailed-exitcode", "-out=saved.tfplan")
	if next.ExitCode == nothingToDo {
		return
	}
	if next.ExitCode != changes {
		s.Fatalf("the next plan fails:\n%s%s", next.Stdout, next.Stderr)
	}

	before := s.dataOfFollowers()
	s.applySaved(0)
	if after := s.dataOfFollowers(); maps.Equal(before, after) {
		s.Errorf("no lookup explains the next plan:\n%s", next.Stdout)
	}
	s.expectEmptyPlan()
}

// dataOfFollowers has no entry for a ConfigMap that the component lacks, even if it has left it in the cluster.
func (s replacementStory) dataOfFollowers() map[string]string {
	objects := s.changes()["component.web"].Objects
	data := map[string]string{}
	for _, id := range s.followers {
		if objects[s.place(id)] != "" {
			data[id] = fmt.Sprint(s.field(id, "data"))
		}
	}
	return data
}
