package report

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// updateOf returns the report of an update. The arguments are members of the JSON objects of that change.
func updateOf(t *testing.T, before, after, unknown string) string {
	t.Helper()
	objects := func(level string) string {
		text, err := json.Marshal(map[string]string{"ConfigMap/shop/a": `{"data":{"level":"` + level + `"}}`})
		if err != nil {
			t.Fatal(err)
		}
		return `"namespace": "shop", "objects": ` + string(text)
	}
	const marks = `{"objects": true, "provider_data": true}`

	r, err := Read(strings.NewReader(`{"format_version": "1.2", "resource_changes": [{
		"address": "component.a", "mode": "managed", "type": "component", "change": {"actions": ["update"],
		"before": {` + objects("info") + `, ` + before + `}, "after": {` + objects("debug") + `, ` + after + `},
		"after_unknown": {` + unknown + `}, "before_sensitive": ` + marks + `, "after_sensitive": ` + marks + `}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	return r.Markdown(CommentLimit)
}

func TestBothFormsOfAPlanGiveTheSameReport(t *testing.T) {
	const before = `"changes": {"ConfigMap/shop/a": "drifted: .data.level"}, "summary": "1 to create"`
	for name, test := range map[string]struct{ after, unknown, says string }{
		"known entries": {
			after: `"changes": {"ConfigMap/shop/a": "updated (2): .data.level"}, "summary": "1 to update"`,
			says:  "1 to update",
		},
		"an unknown entry": {
			after:   `"changes": {}`,
			unknown: `"changes": {"ConfigMap/shop/a": true}, "summary": true`,
			says:    "known&nbsp;after&nbsp;apply",
		},
		"unknown objects": {
			after:   `"summary": null`,
			unknown: `"changes": true, "summary": true`,
			says:    "The objects are known only after apply.",
		},
	} {
		packed := func(members string) string { return `"provider_data": {` + members + `}` }
		const nulls = `"changes": null, "summary": null, `

		want := updateOf(t, `"provider_data": null, `+before, `"provider_data": null, `+test.after, test.unknown)
		got := updateOf(t, nulls+packed(before), nulls+packed(test.after), packed(test.unknown))
		if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(got, test.says) {
			t.Errorf("%s: got\n%s\n%s", name, got, diff)
		}
	}
}
