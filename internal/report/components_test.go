package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// expectInOrder fails unless a text contains all parts, one after the other.
func expectInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		_, rest, found = strings.Cut(rest, part)
		if !found {
			t.Fatalf("%q is missing or comes too early:\n%s", part, text)
		}
	}
}

func changed(name, action string, o Object) Component {
	return Component{Resource: Resource{Address: "component." + name, Action: action}, Overview: []string{"Overview"}, Objects: []Object{o}}
}

func concerning(c Component, risk overview.Risk, text string) Component {
	c.Concerns = append(c.Concerns, overview.Concern{Risk: risk, Text: text})
	return c
}

func TestErrorsComeFirstAndMessagesAreUnfolded(t *testing.T) {
	r := &Report{
		Components: []Component{changed("web", "update", Object{ID: "A/a", Action: "update"})},
		Messages:   []Message{{Severity: "warning", Summary: "Drift", Detail: "The field."}, {Severity: "error", Summary: "Refusal", Detail: "The cause."}},
	}
	for _, text := range []string{r.Markdown(CommentLimit), page(t, r)} {
		expectInOrder(t, text, "The plan failed.", " open><summary>", "The cause.", "Look at", " open><summary>", "The field.", "component.web")
		if strings.Contains(text, "<summary>Objects") {
			t.Errorf("one component needs no folded objects:\n%s", text)
		}
	}
}

func TestTheRiskiestComponentsComeFirst(t *testing.T) {
	updated := func(name string) Component { return changed(name, "update", Object{ID: "A/" + name, Action: "update"}) }
	r := &Report{
		Components: []Component{
			changed("new", "create", Object{ID: "A/a", Action: "create"}),
			changed("restarted", "update", Object{ID: "A/b", Action: "update", Restarts: "2 pods"}),
			updated("warned"),
			concerning(updated("exposed"), overview.RiskExposure, "exposes it"),
			concerning(updated("entitled"), overview.RiskRights, "new rights"),
			concerning(updated("unserved"), overview.RiskUnserved, "v1 is gone"),
			concerning(changed("pruned", "update", Object{ID: "A/c", Action: "delete"}), overview.RiskDeletion, "deletes c"),
			changed("gone", "delete", Object{ID: "A/e", Action: "delete"}),
			updated("shrunk"),
		},
		Messages: []Message{
			{Severity: "warning", Summary: "Drift", Address: "component.warned"}, {Severity: "warning", Summary: "Other"},
			{Severity: "warning", Summary: "1 object of component a/b will be deleted with its data", Address: "component.shrunk"},
		},
	}
	markdown, html := r.Markdown(CommentLimit), page(t, r)
	expectInOrder(t, markdown, "`component.pruned` |  |  | **`deletes c`** | **1&nbsp;to&nbsp;delete** |")
	expectInOrder(t, html, `href="#component-2"`, `class="destroys">deletes c<`, `id="component-2"`, "component.pruned")
	for _, text := range []string{markdown, strings.ReplaceAll(html, "<wbr>", ""), r.Text()} {
		expectInOrder(t, text, "Changes 9 components. The plan has 3 warnings.",
			"component.shrunk", "loses data", "component.gone", "deletes the component", "component.pruned", "component.unserved",
			"component.entitled", "component.exposed", "component.warned", "Drift", "component.restarted", "2 pods", "component.new", "Drift")
	}
}

func TestALimitedReportKeepsTheTable(t *testing.T) {
	r := &Report{}
	for i := range 30 {
		c := concerning(changed(fmt.Sprint("c", i), "update", Object{ID: fmt.Sprint("A/a", i), Action: "update"}), overview.RiskUnserved, fmt.Sprint("lost-", i))
		r.Components = append(r.Components, concerning(c, overview.RiskRights, strings.Repeat("right ", 10)+fmt.Sprint(i)))
		r.Messages = append(r.Messages, Message{Severity: "warning", Summary: strings.Repeat("title ", 20), Detail: fmt.Sprint("The last claim. ", i)})
	}
	for limit, parts := range map[int][]string{
		3000:  {"| `component.c29` |", "lost-29", "complete rows of the first table"},
		6000:  {"| `component.c29` |", "lost-29", "right 29", "It leaves out"},
		12500: {"right 29", "The last claim.", "It leaves out"},
	} {
		text := r.Markdown(limit)
		expectInOrder(t, text, parts...)
		if len(text) > limit {
			t.Errorf("the report has %d bytes, more than %d", len(text), limit)
		}
	}
}

func TestARowHasVersionsAndPods(t *testing.T) {
	restarting := func(all ...string) string {
		var c Component
		for _, pods := range all {
			c.Objects = append(c.Objects, Object{Restarts: pods})
		}
		return c.RestartedPods()
	}
	commit := func(digit string) string { return "main@sha1:" + strings.Repeat(digit, 40) }
	got := []string{
		versionChange("1.0", "2.0"), versionChange("1.0", "1.0"), versionChange("", "1.0"), versionChange(commit("a"), commit("b")),
		restarting(""), restarting("1 pod", "", "2 pods"), restarting("2 pods", "up to 3 pods"), restarting("1 pod", "its pods"),
	}
	want := []string{"1.0 -> 2.0", "", "1.0", "main@sha1:aaaaaaaa -> main@sha1:bbbbbbbb", "", "3 pods", "up to 5 pods", "1 pod, 1 workload"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestAHookThatRunsAgainIsNotRecreated(t *testing.T) {
	objects := texts{"ServiceAccount/shop/migrate": "{}", "Service/shop/web": "{}"}
	after := state(texts{"ServiceAccount/shop/migrate": "recreated (2)", "Service/shop/web": "recreated (2)"}, objects)
	after["report_data"] = reportData(overview.ObjectFacts{Hooks: []overview.Hook{{Event: "pre-upgrade", Key: "ServiceAccount/shop/migrate"}}})
	c := planOf(t, []string{"update"}, map[string]any{"before": state(texts{}, objects), "after": after}).Components[0]
	if diff := cmp.Diff("recreate Service/shop/web\nrun again ServiceAccount/shop/migrate", described(c)); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff([]overview.Concern{{Risk: overview.RiskDeletion, Text: "recreates Service shop/web"}}, c.Concerns); diff != "" {
		t.Error(diff)
	}
}
