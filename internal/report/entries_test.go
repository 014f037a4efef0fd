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

// providerMarks returns the marks that the provider's schema gives every plan.
func providerMarks() map[string]any {
	return map[string]any{"changes": true, "objects": true, "report_data": true}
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

func TestAPlanOfAnotherVersionIsRefused(t *testing.T) {
	for _, after := range []string{`{"what_changes": "Overview:"}`, `{"report_data": {"overview": "[]"}}`} {
		_, err := Read(strings.NewReader(`{"format_version": "1.2", "resource_changes": [{"mode": "managed", "type": "component",
			"change": {"actions": ["create"], "after": ` + after + `}}]}`))
		if err == nil || !strings.Contains(err.Error(), "Use the same version") {
			t.Errorf("%s: got the error %v", after, err)
		}
	}
}
