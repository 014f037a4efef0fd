package report

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

var update = flag.Bool("update", false, "write the golden files instead of comparing with them")

// The plan is a real one: TestAccReport in test/acceptance makes it.
func stored(t *testing.T) *Report {
	t.Helper()
	plan, err := os.Open("testdata/plan.json")
	if err != nil {
		t.Fatal(err)
	}
	defer plan.Close()
	r, err := Read(plan)
	if err != nil {
		t.Fatal(err)
	}
	log, err := os.Open("testdata/plan.log")
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	r.Messages, err = ReadMessages(log)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestReport(t *testing.T) {
	r := stored(t)
	for name, text := range map[string]string{"report.md": r.Markdown(CommentLimit), "report.html": page(t, r), "report.txt": r.Text()} {
		path := "testdata/" + name
		if *update {
			if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(string(want), text); diff != "" {
			t.Errorf("%s (-want +got):\n%s", path, diff)
		}
	}
}

func page(t *testing.T, r *Report) string {
	t.Helper()
	var b strings.Builder
	if err := r.HTML(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// planOf is the JSON of a plan that changes one component.
func planOf(t *testing.T, actions []string, change map[string]any) *Report {
	t.Helper()
	change["actions"] = actions
	text, err := json.Marshal(map[string]any{
		"format_version": "1.2",
		"variables":      map[string]any{"token": map[string]any{"value": "hunter2"}},
		"resource_changes": []any{map[string]any{
			"address": "component.web", "mode": "managed", "type": "component", "change": change,
		}},
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := Read(strings.NewReader(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

type texts = map[string]string

func state(changes, objects texts) map[string]any {
	return map[string]any{"changes": changes, "objects": objects, "values": "hunter2"}
}

// What happens to objects follows from the attributes "changes" and "objects".
func TestObjects(t *testing.T) {
	one := state(texts{"A/a": "created (1)"}, texts{"A/a": `{"x":1}`})
	cases := map[string]struct {
		actions []string
		change  map[string]any
		want    string
	}{
		"a component is destroyed": {[]string{"delete"}, map[string]any{"before": one}, "delete A/a"},
		"a component is replaced":  {[]string{"delete", "create"}, map[string]any{"before": one, "after": one}, "recreate A/a"},
		"a component is forgotten": {[]string{"forget"}, map[string]any{"before": one},
			"Terraform forgets the component. Its objects stay in the cluster."},
		"only settings change": {[]string{"update"}, map[string]any{"before": one, "after": one},
			"No object changes, only settings of the component."},
		"all objects are unknown": {[]string{"create"},
			map[string]any{"after": map[string]any{}, "after_unknown": map[string]any{"changes": true, "objects": true}},
			"The objects are known only after apply."},
		"one object is unknown": {[]string{"update"},
			map[string]any{"before": one, "after": state(nil, nil),
				"after_unknown": map[string]any{"changes": texts{}, "objects": map[string]any{"A/a": true}}}, "known after apply A/a"},
		"an object is waited for":  {[]string{"create"}, map[string]any{"after": state(texts{"A/a": "waited for"}, nil)}, "wait for A/a"},
		"an object must be absent": {[]string{"create"}, map[string]any{"after": state(texts{"A/a": "kept absent"}, nil)}, "delete if present A/a"},
		"it has returned": {[]string{"update"},
			map[string]any{"before": state(texts{"A/a": "present"}, nil), "after": state(texts{"A/a": "kept absent"}, nil)}, "delete A/a"},
		"it is waited for no more": {[]string{"update"},
			map[string]any{"before": state(texts{"A/a": "waited for"}, nil), "after": state(nil, nil)},
			"No object changes, only settings of the component."},
		"an object stays for now": {[]string{"update"},
			map[string]any{"before": one, "after": state(texts{"A/a": "kept for running pods (2)"}, nil)}, "keep for now A/a"},
		"it is deleted later": {[]string{"update"},
			map[string]any{"before": state(texts{"A/a": "kept for running pods (2)"}, nil), "after": state(nil, nil)}, "delete A/a"},
		"an object of a Helm release stays for now": {[]string{"update"},
			map[string]any{"before": one, "after": state(texts{"A/a": "kept for running pods and taken over (1)"}, nil)}, "keep for now A/a"},
		"it is deleted after the takeover": {[]string{"update"},
			map[string]any{"before": state(texts{"A/a": "kept for running pods and taken over (1)"}, nil), "after": state(nil, nil)}, "delete A/a"},
		"objects have only digests": {[]string{"update"},
			map[string]any{"before": one, "after": state(texts{"A/a": "updated (2): .x"}, texts{"A/a": "sha256:1"})}, "update A/a .x"},
		"the whole resource is sensitive": {[]string{"update"},
			map[string]any{"before": one, "after": one, "before_sensitive": true}, "The objects are sensitive."},
		"only labels change": {[]string{"update"}, map[string]any{"before": one, "after": state(texts{"A/a": "created (1)"}, texts{"A/a": `{"x":2}`}),
			"before_sensitive": map[string]any{"objects": true}, "after_sensitive": map[string]any{"objects": true}},
			"update A/a version labels\n.x -1 +2"},
		"one object is sensitive": {[]string{"update"}, map[string]any{"before": one, "after": state(texts{"A/a": "updated (2): .x"}, texts{
			"A/a": `{"x":"hunter2"}`,
		}),
			"after_sensitive": map[string]any{"objects": map[string]any{"A/a": true}}}, "update A/a .x"},
		"a field changes": {[]string{"update"}, map[string]any{"before": state(texts{"A/a": "drifted: .x"}, texts{"A/a": `{"x":9007199254740993}`}),
			"after": state(texts{"A/a": "updated (2): .x; restarts its pods"}, texts{"A/a": `{"x":{"y":[1]}}`})},
			"update A/a .x restarts drifted\n.x -9007199254740993 +{\"y\":[1]}"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			r := planOf(t, c.actions, c.change)
			if diff := cmp.Diff(c.want, described(r.Components[0])); diff != "" {
				t.Error(diff)
			}
			if text := r.Markdown(CommentLimit) + page(t, r) + r.Text(); strings.Contains(text, "hunter2") {
				t.Errorf("the report has a secret:\n%s", text)
			}
		})
	}
}

// described prints what a report knows of a component, for comparisons.
func described(c Component) string {
	lines := []string{}
	if c.Note != "" {
		lines = append(lines, c.Note)
	}
	for _, o := range c.Objects {
		line := strings.TrimSpace(o.Action + " " + o.ID + " " + o.Summary)
		if o.Restarts != "" {
			line += " restarts"
		}
		lines = append(lines, strings.TrimSpace(line+" "+o.Drift))
		for _, f := range o.Fields {
			line := f.Path
			for _, l := range f.Lines {
				line += " " + l.Sign + l.Text
			}
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "\n")
}

// A report of any plan fits into a comment, and counts what it leaves out.
func TestMarkdownIsLimited(t *testing.T) {
	before, after := texts{}, texts{}
	changes := texts{}
	for i := range 3000 {
		id := fmt.Sprintf("ConfigMap/shop/config-%04d", i)
		before[id] = `{"data":{"a":"1"}}`
		after[id] = `{"data":{"a":"` + strings.Repeat("é", i) + `"}}`
		changes[id] = "updated (2): .data.a"
	}
	r := planOf(t, []string{"update"}, map[string]any{"before": state(texts{}, before), "after": state(changes, after)})
	r.Messages = []Message{{Severity: "warning", Summary: "Data will be deleted", Detail: strings.Repeat("x", 80000)}}
	for _, limit := range []int{1000, 5000, CommentLimit, 1 << 20, 1 << 30} {
		text := r.Markdown(limit)
		if len(text) > limit {
			t.Errorf("limit %d: the report has %d bytes", limit, len(text))
		}
		if !strings.Contains(text, "Data will be deleted") {
			t.Errorf("limit %d: the warning is missing", limit)
		}
		rows, diffs := strings.Count(text, "| `ConfigMap/"), strings.Count(text, "```diff")
		var left []string
		if rows < 3000 {
			left = append(left, fmt.Sprintf("%d objects", 3000-rows))
		}
		if limit < 80000 {
			left = append(left, "1 message")
		}
		if diffs < 3000 {
			left = append(left, fmt.Sprintf("%d lists of changed fields", 3000-diffs))
		}
		if note := "It leaves out " + strings.Join(left, ", ") + "."; strings.Contains(text, note) != (limit < 1<<30) {
			t.Errorf("limit %d: expected the note %q at the end of the report:\n…%s", limit, note, text[max(0, len(text)-500):])
		}
	}
}

func TestWrongFiles(t *testing.T) {
	for text, want := range map[string]string{
		"Terraform will perform": "not the output of terraform show -json",
		"PK\x03\x04\x14\x00":     "this is a saved plan. Convert it first: terraform show -json",
		`{"version": 4}`:         "pass the output of terraform show -json",
		`{"format_version":"1.2","resource_changes":[{"address":"component.x","mode":"managed","type":"component",` +
			`"change":{"actions":["create"],"after":{"changes":1}}}]}`: "component.x: ",
	} {
		if _, err := Read(strings.NewReader(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q", text, err, want)
		}
	}
	if _, err := ReadMessages(strings.NewReader("Terraform will perform\n")); err == nil {
		t.Error("a log without JSON is accepted")
	}
}

// reportData returns the attribute "report_data" with some of its entries. The others are unknown.
func reportData(facts ...any) texts {
	data := texts{}
	for _, entry := range facts {
		switch entry.(type) {
		case overview.ObjectFacts:
			data[overview.ObjectFactsKey] = diff.JSON(entry)
		case overview.FieldFacts:
			data[overview.FieldFactsKey] = diff.JSON(entry)
		case overview.Summary:
			data[overview.SummaryKey] = diff.JSON(entry)
		}
	}
	return data
}
