package report

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// These plans have no facts, as when a variable is known only at apply.
func TestFreeTextBesideAMarkedInput(t *testing.T) {
	// k9Xv2mQp is what a template has made of the secret. No search finds it.
	const mixed = `"a":"k9Xv2mQp","b":"harmless","c":"--serve","d":"unprinted"`
	const values, mark = "values: {a: Zq81xLw7, b: harmless}", "values: {a: true}"
	for name, test := range map[string]struct{ data, inputs, marks, shown, lacks string }{
		"without a mark":    {mixed, values, "", "k9Xv2mQp harmless --serve unprinted", ""},
		"with a mark":       {mixed, values, mark, "harmless (hidden", "k9Xv2mQp unprinted"},
		"an unset argument": {mixed, values, "set: true", "k9Xv2mQp unprinted", ""},
		"a marked address of the source": {
			mixed, "source: {git: {url: Zq81xLw7}}", "source: {git: {url: true}}", "k9Xv2mQp unprinted", "",
		},
		"a marked source":          {mixed, "source: {files: {a: Zq81xLw7}}", "source: true", "", "k9Xv2mQp"},
		"a marked entry of set":    {mixed, "set: [{value: harmless}, {value: Zq81xLw7}]", "set: [{}, {value: true}]", "harmless", "k9Xv2mQp"},
		"a marked list":            {mixed, "set_list: [{value: [Zq81xLw7]}]", "set_list: true", "", "k9Xv2mQp"},
		"a marked patch":           {mixed, "post_build: {patch: [{patch: Zq81xLw7}]}", "post_build: {patch: [{patch: true}]}", "", "k9Xv2mQp"},
		"a file beside the secret": {mixed, `values: ["b: harmless", {a: Zq81xLw7}]`, "values: [false, {a: true}]", "harmless", "k9Xv2mQp"},
		"a file with escapes": {
			`"a":"first\nsecond"`, `values: ['{"b":"first\nsecond"}', {a: Zq81xLw7}]`, "values: [false, {a: true}]", "first second", "hidden",
		},
		"an input after unknown words": {
			`"a":"--tone=harmless","b":"tone: \"harmless\"","c":"Tone harmless;"`, values, mark, `=harmless \"harmless\" harmless;`, "tone Tone",
		},
		"an input inside a secret": {`"a":"k9Xv=harmless 2mQp"`, values, mark, "", "k9Xv harmless 2mQp"},
		"a secret before an input": {`"a":"k9Xv2mQp harmless"`, values, mark, "harmless", "k9Xv2mQp"},
		"a host in upper case": {
			`"a":"VAULT-PLUM.EXAMPLE"`, "values: {a: vault-plum.example}", mark, "", "PLUM",
		},
		"a key": {`"k9Xv2mQp":"harmless","app.conf":"harmless"`, values, mark, "app.conf key)", "k9Xv2mQp"},
	} {
		t.Run(name, func(t *testing.T) {
			r := reportOf(t, `"data":{`+test.data+"}", test.inputs, test.marks, "", false)
			for want := range strings.FieldsSeq(test.shown) {
				if text := r.Markdown(CommentLimit); !strings.Contains(text, want) {
					t.Errorf("the report lacks %s:\n%s", want, text)
				}
			}
			for secret := range strings.FieldsSeq(test.lacks) {
				if text := r.Markdown(CommentLimit) + r.Text(); strings.Contains(text, secret) {
					t.Errorf("the report has %s:\n%s", secret, text)
				}
			}
		})
	}
}

// updateOf returns the report about a ConfigMap whose data changes. edit completes the states and their marks.
func updateOf(t *testing.T, was, is string, edit func(change, before, after map[string]any)) *Report {
	t.Helper()
	const id = "ConfigMap/shop/web"
	before := state(texts{id: "created (1)"}, texts{id: `{"data":{` + was + "}}"})
	after := state(texts{id: "updated (2)"}, texts{id: `{"data":{` + is + "}}"})
	change := map[string]any{"before": before, "after": after}
	edit(change, before, after)
	return planOf(t, []string{"update"}, change)
}

func TestFormerInputsAreHidden(t *testing.T) {
	marks := map[string]any{"values": true}
	for name, test := range map[string]struct {
		edit    func(change, before, after map[string]any)
		isShown bool
	}{
		"nothing is marked":     {func(_, before, _ map[string]any) { before["status"] = "Ready" }, true},
		"the input is removed":  {func(change, _, _ map[string]any) { change["before_sensitive"] = marks }, false},
		"the apply has failed":  {func(_, before, _ map[string]any) { before["status"] = "Error" }, false},
		"the component resumes": {func(_, before, _ map[string]any) { before["status"] = "Suspended" }, false},
		"the input gets a mark": {func(change, before, _ map[string]any) {
			before["values"] = "zq81xlw7"
			change["after_sensitive"] = marks
		}, false},
	} {
		text := updateOf(t, `"a":"ZQ81XLW7"`, `"a":"shop"`, test.edit).Markdown(CommentLimit)
		if strings.Contains(text, "ZQ81XLW7") != test.isShown || !strings.Contains(text, `+ "shop"`) {
			t.Errorf("%s: expected the new value, and the old one: %v\n%s", name, test.isShown, text)
		}
	}
}

func TestASummaryNamesNoHiddenKey(t *testing.T) {
	r := updateOf(t, `"a":"1"`, `"a":"1","k9Xv2mQp":"1"`, func(change, _, after map[string]any) {
		after["changes"] = texts{"ConfigMap/shop/web": "updated (2): .data.k9Xv2mQp"}
		change["after_sensitive"] = map[string]any{"values": true}
	})
	if text := r.Markdown(CommentLimit) + page(t, r) + r.Text(); strings.Contains(text, "k9Xv") || !strings.Contains(text, "hidden key") {
		t.Errorf("expected a hidden key:\n%s", text)
	}
}

// The search for passwords needs the words that a mark hides. Each password here is an input without a mark.
func TestAMarkRevealsNoPassword(t *testing.T) {
	for _, text := range []string{
		"--password=Zq81xLw7", "db.password: Zq81xLw7", `level: 1\npassword: Zq81xLw7\n`, `level: 1\nrequirepass Zq81xLw7\n`,
		"postgres://app:Zq81xLw7@db/shop", "Authorization: Bearer Zq81xLw7", `{\"apiToken\": \"Zq81xLw7\"}`,
	} {
		for _, marks := range []map[string]any{{}, {"values": map[string]any{"a": true}}} {
			r := updateOf(t, `"b":"1"`, `"b":"1","a":"`+text+`"`, func(change, _, after map[string]any) {
				after["values"] = texts{"a": "plum-river", "b": "Zq81xLw7"}
				change["after_sensitive"] = marks
			})
			if got := described(r.Components[0]); strings.Contains(got, "Zq81") || !strings.Contains(got, ".data.a") {
				t.Errorf("%s with the marks %v:\n%s", text, marks, got)
			}
		}
	}
}

func TestReportHasNoHashOfASecret(t *testing.T) {
	const former, current = "login-4896dffgh7", "login-5f7b9ck2mt"
	const web, edited = "Deployment.apps/shop/web", "Secret/shop/token-gh7mt2k9c5"
	at := func(name, entry string) map[string]any {
		objects := texts{
			"Secret/shop/" + name: `{"metadata":{"name":"` + name + `"}}`,
			edited:                `{"type":"Opaque"}`,
			web:                   `{"spec":{"secretName":"` + name + `","args":["--from=` + name + `"]}}`,
		}
		return state(texts{"Secret/shop/" + name: "created (1)", edited: entry, web: entry}, objects)
	}
	after := at(current, "updated (2)")
	after["report_data"] = reportData(overview.ObjectFacts{
		Staying:      []string{"Secret/shop/" + former},
		RemovedEdits: map[string][]overview.RemovedEdit{edited: {{Path: ".metadata.labels.debug", By: "kubectl-label"}}},
	}, overview.FieldFacts{Fields: map[string][]overview.Field{
		web: {{Path: ".spec.secretName", Lines: []diff.Line{{Sign: "+", Text: `"login-*"`}}}},
	}})

	for _, marks := range []map[string]any{{}, {"values": true}} {
		r := planOf(t, []string{"update"}, map[string]any{"before": at(former, "created (1)"), "after": after, "after_sensitive": marks})
		text := r.Markdown(CommentLimit) + page(t, r) + r.Text()
		if regexp.MustCompile("4896|5f7b|gh7m").MatchString(text) {
			t.Errorf("the report has a hash:\n%s", text)
		}
		for _, want := range []string{"Left in the cluster: Secret shop/login-*", "Manual edits removed: Secret shop/token-*", `+ "login-*"`} {
			if !strings.Contains(text, want) {
				t.Errorf("the report lacks %s:\n%s", want, text)
			}
		}
	}
}
