package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// chartAt returns a state of a chart with a hook, whose manifest never changes. Its ConfigMap has the level.
func chartAt(level string, entries texts) map[string]any {
	return map[string]any{
		"namespace": "shop",
		"changes":   entries,
		"objects": texts{
			"ConfigMap/shop/web":     `{"data":{"level":"` + level + `"}}`,
			"Job.batch/shop/migrate": `{}`,
		},
	}
}

// providerMarks returns the marks that the provider's schema gives every plan, and those of further attributes.
func providerMarks(attributes ...string) map[string]any {
	marks := map[string]any{"changes": true, "objects": true}
	for _, name := range attributes {
		marks[name] = true
	}
	return marks
}

// Only the apply number in its entry tells that a hook runs once more.
func TestMarkedEntriesAreNoSecrets(t *testing.T) {
	entriesOf := func(apply int) texts {
		return texts{
			"ConfigMap/shop/web":     fmt.Sprintf("updated (%d): .data.level", apply),
			"Job.batch/shop/migrate": fmt.Sprintf("ran again (%d)", apply),
		}
	}
	r := planOf(t, []string{"update"}, map[string]any{
		"before":           chartAt("second", entriesOf(2)),
		"after":            chartAt("third", entriesOf(3)),
		"before_sensitive": providerMarks(),
		"after_sensitive":  providerMarks(),
	})

	const want = "run again Job.batch/shop/migrate\nupdate ConfigMap/shop/web .data.level\n" + `.data.level -"second" +"third"`
	if diff := cmp.Diff(want, described(r.Components[0])); diff != "" {
		t.Error(diff)
	}

	r.Messages = []Message{{Severity: "warning", Summary: "A hook runs", Detail: "It ran again (2) before."}}
	if text := r.Text(); !strings.Contains(text, "It ran again (2) before.") {
		t.Errorf("the report hides an entry in a warning:\n%s", text)
	}
}

func TestMarkedEntriesDoNotHideLongTexts(t *testing.T) {
	var change resourceChange
	change.Change.After = []byte(`{"changes": {"ConfigMap/shop/web": "created (1)"}, "values": {"licence": "Qx7-plum-river"}}`)

	change.Change.AfterSensitive = providerMarks()
	if !change.mayQuoteDetails() {
		t.Error("the provider's own marks keep the report from quoting details")
	}
	change.Change.AfterSensitive = providerMarks("values")
	if change.mayQuoteDetails() {
		t.Error("the report quotes details beside a secret that the provider has not known")
	}
}

// With a secret in an object, the report builds the overview itself, and takes only the counts from the provider's.
func TestABuiltOverviewHasTheCountsOfThePlan(t *testing.T) {
	const secret = "Qx7-plum-river"
	at := func(level, image string, entries texts) map[string]any {
		return map[string]any{
			"namespace": "shop",
			"changes":   entries,
			"values":    texts{"level": level},
			"objects": texts{
				"ConfigMap/shop/web": `{"data":{"level":"` + level + `"}}`,
				"Pod/shop/web":       `{"spec":{"containers":[{"name":"web","image":"` + image + `"}]}}`,
			},
		}
	}
	before := at("info", "example/web:1", texts{"ConfigMap/shop/web": "created (1)", "Pod/shop/web": "created (1)"})
	after := at(secret, "example/web:2", texts{"ConfigMap/shop/web": "updated (2): .data.level", "Pod/shop/web": "updated (2)"})
	after["what_changes"] = "Overview: 2 to update\nChanged: ConfigMap web: level info -> " + secret + "\n"
	marks := providerMarks()
	marks["values"] = map[string]any{"level": true}

	r := planOf(t, []string{"update"}, map[string]any{
		"before":           before,
		"after":            after,
		"before_sensitive": providerMarks(),
		"after_sensitive":  marks,
	})

	for _, text := range []string{r.Text(), r.Markdown(CommentLimit), page(t, r)} {
		if strings.Contains(text, "plum-river") {
			t.Errorf("the report prints the secret:\n%s", text)
		}
	}
	expectInOrder(t, r.Markdown(CommentLimit), "Overview: 2 to update", "example/web:2")
}

func TestAPlanWithoutEntriesIsRefused(t *testing.T) {
	const (
		objects        = `"objects": {"ConfigMap/shop/web": "{}"}`
		withEntries    = `{` + objects + `, "changes": {"ConfigMap/shop/web": "created (1)"}}`
		withoutEntries = `{` + objects + `, "changes": null}`
	)
	for name, test := range map[string]struct {
		action, states string
		isRefused      bool
	}{
		"a create":              {"create", `"after": ` + withoutEntries, true},
		"a destroy":             {"delete", `"before": ` + withoutEntries, true},
		"only the prior state":  {"update", `"before": ` + withoutEntries + `, "after": ` + withEntries, true},
		"only the planned one":  {"update", `"before": ` + withEntries + `, "after": ` + withoutEntries, true},
		"both have entries":     {"update", `"before": ` + withEntries + `, "after": ` + withEntries, false},
		"there are no objects":  {"create", `"after": {"objects": {}, "changes": null}`, false},
		"they are not known":    {"create", `"after": {` + objects + `}, "after_unknown": {"changes": true}`, false},
		"no entry is known yet": {"create", `"after": {` + objects + `, "changes": {}}`, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Read(strings.NewReader(`{"format_version": "1.2", "resource_changes": [{"address": "component.web",
				"mode": "managed", "type": "component", "change": {"actions": ["` + test.action + `"], ` + test.states + `}}]}`))

			switch {
			case !test.isRefused && err != nil:
				t.Error(err)
			case test.isRefused && (err == nil || !strings.Contains(err.Error(), "component.web: the plan lacks the attribute changes")):
				t.Errorf("got the error %v", err)
			}
		})
	}
}
