package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

const (
	adoptedID    = "Deployment.apps/shop/web"
	adoptionNote = "adopts Deployment web: only the plan's warnings show what the adoption overwrites"
)

// adoptingState returns the state of a component that has adopted a Deployment.
func adoptingState() map[string]any {
	adopting := state(texts{adoptedID: "adopted (1)"}, texts{adoptedID: `{"spec":{"replicas":1}}`})
	adopting["namespace"] = "shop"
	return adopting
}

func hasAdoptionNote(r *Report) bool {
	return slices.Contains(r.Sections()[0].Concerns, overview.Concern{Risk: overview.RiskWarning, Text: adoptionNote})
}

func TestAReportWithoutWarningsSaysWhatAnAdoptionHides(t *testing.T) {
	for name, test := range map[string]struct {
		log  string
		want bool
	}{
		"there is no log":             {want: true},
		"a remote run has no entries": {log: `{"type":"version"}`, want: true},
		"the log is complete":         {log: `{"type":"change_summary"}`},
	} {
		r := planOf(t, []string{"create"}, map[string]any{"after": adoptingState()})
		if test.log != "" {
			messages, err := ReadMessages(strings.NewReader(test.log))
			if err != nil {
				t.Fatal(err)
			}
			r.SetMessages(messages)
		}

		if hasAdoptionNote(r) != test.want {
			t.Errorf("%s: got:\n%s", name, r.Text())
		}
	}
}

func TestWhichPlansGetTheNoteAboutAdoptions(t *testing.T) {
	takenOver := state(texts{adoptedID: "taken over (1)"}, texts{adoptedID: "{}"})
	for name, test := range map[string]struct {
		change map[string]any
		want   bool
	}{
		"the adopted object has generated values": {
			change: map[string]any{
				"after":         adoptingState(),
				"after_unknown": map[string]any{"objects": map[string]any{adoptedID: true}},
			},
			want: true,
		},
		"an earlier apply has adopted it": {
			change: map[string]any{"before": adoptingState(), "after": adoptingState()},
		},
		"it is taken over from a Helm release": {
			change: map[string]any{"before": state(texts{adoptedID: "imported"}, texts{adoptedID: "{}"}), "after": takenOver},
		},
	} {
		if r := planOf(t, []string{"update"}, test.change); hasAdoptionNote(r) != test.want {
			t.Errorf("%s: got:\n%s", name, r.Text())
		}
	}
}

func TestAnAdoptionRanksAboveUpdatesAndIsNeverOnlyCounted(t *testing.T) {
	r := planOf(t, []string{"create"}, map[string]any{"after": adoptingState()})
	adopting := concerning(r.Components[0], overview.RiskUnknown, strings.Repeat("long ", 30)+"end")
	restarting := changed("restarted", "update", Object{ID: "A/a", Action: "update", Restarts: "2 pods"})
	r.Components = []Component{restarting, adopting}
	expectInOrder(t, r.Text(), "component.web", "adopts Deployment web", "component.restarted")

	r.Components = []Component{concerning(adopting, overview.RiskRights, strings.Repeat("right ", 30))}
	if got := r.Sections()[0].lookAt(fewestColumns); !strings.Contains(got, adoptionNote) {
		t.Errorf("the row lacks the adoption: %s", got)
	}
}

func TestTheFieldsOfAnAdoptedObjectAreItsManifest(t *testing.T) {
	r := planOf(t, []string{"create"}, map[string]any{"after": adoptingState()})

	markdown := r.Markdown(CommentLimit)
	expectInOrder(t, markdown, "<summary>Manifests of adopted objects</summary>", "\n  .spec.replicas: 1\n")
	if strings.Contains(markdown, "Changed fields") {
		t.Errorf("the manifest is called a change:\n%s", markdown)
	}
	expectInOrder(t, page(t, r), "manifest, not a list of its changes", `<span class="">  .spec.replicas: 1<`)
}
