package report

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

func TestARowHasTheTitlesOfAllWarnings(t *testing.T) {
	r := &Report{Components: []Component{changed("web", "update", Object{ID: "A/a", Action: "update"})}, Columns: 80}
	r.Components[0] = concerning(r.Components[0], overview.RiskNone, "redis 7 -> 8")
	for _, title := range []string{
		"2 existing objects will be adopted by component a/b", "1 PVC of component a/b will grow",
		"Component a/b will need a second apply", "A value loses a backslash", "A value loses a backslash",
	} {
		r.Messages = append(r.Messages, Message{Severity: "warning", Summary: title, Address: "component.web"})
	}
	expectInOrder(t, strings.Join(strings.Fields(r.Text()), " "),
		"web 2 existing objects will be adopted; 1 PVC will grow; will need a second apply; A value loses a backslash; redis 7 -> 8 Warning:")
}

func TestLostVolumesRankWithDeletedData(t *testing.T) {
	for title, want := range map[string]overview.Risk{
		"1 PVC of component a/b has been deleted":                         overview.RiskData,
		"2 PVCs of component east:a/b have been deleted":                  overview.RiskData,
		"The pods of component a/b will no longer mount 1 PVC":            overview.RiskData,
		"The pods of component a/b may no longer mount their PVCs":        overview.RiskData,
		"Component a/b does not adopt the moved object":                   overview.RiskData,
		"The pods of 1 object of component a/b are not expected to start": overview.RiskDowntime,
		"Component a/b is lost: restore its backup first":                 overview.RiskData,
		"1 Service of component a/b will drop its pods":                   overview.RiskDowntime,
		"1 Service of component a/b will lose its load balancer":          overview.RiskDowntime,
		"1 PVC of component a/b will grow":                                overview.RiskWarning,
	} {
		r := &Report{
			Components: []Component{changed("web", "update", Object{ID: "A/a", Action: "update"})},
			Messages:   []Message{{Severity: "warning", Summary: title, Address: "component.web"}},
		}
		if got := r.Sections()[0].Risk(); got != want {
			t.Errorf("%s: got the risk %d, want %d", title, got, want)
		}
		if want != overview.RiskData && ThreatOf(title) == threat.LostVolume {
			t.Errorf("%s: a plan would put it among the warnings about lost volumes", title)
		}
	}
}

func TestEachRowHasItsWarningOfAReader(t *testing.T) {
	const title = "was planned without permission to write"
	r := &Report{}
	for name, subject := range map[string]string{"api": "A component ", "web": "A component ", "db": "Component a/db "} {
		r.Components = append(r.Components, changed(name, "update", Object{ID: "A/a", Action: "update"}))
		r.Messages = append(r.Messages, Message{Severity: "warning", Summary: subject + title, Address: "component." + name})
	}
	for _, s := range r.Sections() {
		if s.Warnings != 1 || s.Concerns[0].Text != title {
			t.Errorf("%s has %d warnings, and the concerns %v", s.Address, s.Warnings, s.Concerns)
		}
	}
}

func TestWarningsCorrectTheRestartsOfARow(t *testing.T) {
	const web = "Deployment.apps/a/web"
	for name, test := range map[string]struct{ planned, verb, detail, want string }{
		"only the warning knows":   {"", "will restart", web + "   restarts 2 pods", "2 pods"},
		"it confirms a restart":    {"up to 2 pods", "will restart", web + "   restarts 2 pods", "2 pods"},
		"it names another object":  {"2 pods", "will restart", "DaemonSet.apps/a/b\nThe pods read Secrets.", "2 pods, 1 workload"},
		"it denies a restart":      {"2 pods", "will not restart", web, ""},
		"it is about another case": {"", "will keep", web, ""},
	} {
		r := &Report{
			Components: []Component{changed("web", "update", Object{ID: web, Action: "update", Restarts: test.planned})},
			Messages: []Message{{
				Severity: "warning", Summary: "1 object of component a/b " + test.verb + " its pods", Detail: " " + test.detail, Address: "component.web",
			}},
		}
		if got := r.Sections()[0].RestartedPods(); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestAPlanWithoutChangesKeepsItsWarnings(t *testing.T) {
	const title = "Flux can still delete objects"
	r := &Report{Messages: []Message{{Severity: "warning", Summary: title + " of component a/b", Address: "component.web"}}}
	expectInOrder(t, r.Text(), title)
	expectInOrder(t, r.Markdown(CommentLimit), title)
}

func TestAFormerToolPutsItsComponentFirst(t *testing.T) {
	for title, isOwn := range map[string]bool{
		"A helm_release can uninstall the imported release shop/orders":        true,
		"Flux can still delete objects of component shop/orders":               true,
		"Argo CD can still delete existing objects of component shop/orders":   true,
		"A helm_release can uninstall the imported release shop/orders-backup": false,
		"A helm_release can uninstall the imported release east:shop/orders":   false,
	} {
		imported := map[string]any{"id": "shop/orders", "values": "orders"}
		r := planOf(t, []string{"update"}, map[string]any{"before": imported, "after": imported, "after_sensitive": map[string]any{"values": true}})
		r.Components = append(r.Components, concerning(changed("pruned", "update", Object{}), overview.RiskDeletion, "deletes c"))
		r.Messages = []Message{{Severity: "warning", Summary: title}}
		first := r.Sections()[0]
		if (first.Address != "component.pruned") != isOwn || len(first.Concerns) != 1 {
			t.Errorf("%s: the first row is %s, with %v", title, first.Address, first.Concerns)
		}
	}
}
