package report

import (
	"strings"
	"testing"
)

func TestFreeTextBesideAMarkedInput(t *testing.T) {
	const data = `"data":{"a":"7wLx18qZ","b":"harmless","c":"--serve","d":"unprinted"}`
	const inputs = `values: {a: Zq81xLw7, b: harmless}, details: 'A/a: .data.c: (none) -> "--serve"'`
	for name, test := range map[string]struct {
		marks        string
		shown, lacks []string
	}{
		"without a mark":    {marks: "", shown: []string{"7wLx18qZ", "harmless", "--serve", "unprinted"}},
		"with a mark":       {"values: {a: true}", []string{"harmless", "--serve", "(hidden text)"}, []string{"7wLx18qZ", "unprinted"}},
		"an unset argument": {marks: "set: true", shown: []string{"7wLx18qZ", "unprinted"}},
	} {
		text := reportOf(t, data, inputs, test.marks, "", false).Markdown(CommentLimit)
		for _, want := range test.shown {
			if !strings.Contains(text, want) {
				t.Errorf("%s: the report lacks %s:\n%s", name, want, text)
			}
		}
		for _, secret := range test.lacks {
			if strings.Contains(text, secret) {
				t.Errorf("%s: the report has %s:\n%s", name, secret, text)
			}
		}
	}
}

func TestReportHasNoHashOfASecret(t *testing.T) {
	const former, current = "Secret/shop/login-4896dffgh7", "Secret/shop/login-5f7b9ck2mt"
	after := state(texts{current: "created (2)"}, texts{current: `{"type":"Opaque"}`})
	after["details"] = "Secret/shop/login-*: leaves the component, but stays in the cluster\n"
	r := planOf(t, []string{"update"}, map[string]any{
		"before": state(texts{former: "created (1)"}, texts{former: `{"type":"Opaque"}`}),
		"after":  after,
	})

	text := r.Markdown(CommentLimit)
	if strings.Contains(text, "4896dffgh7") || strings.Contains(text, "5f7b9ck2mt") || !strings.Contains(text, "Left in the cluster: Secret shop/login-*") {
		t.Errorf("expected a Secret that stays, and no hash:\n%s", text)
	}
}
