package display

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// censorOfShop knows a source, a licence and a file that change, and a hook, a mode and an inline file that stay.
func censorOfShop(passwords ...*redact.Redactor) *redact.Censor {
	return redact.NewCensor(func() (redact.Vocabulary, []redact.Input) {
		public := redact.Vocabulary{}
		public.Add("--serve --h2c --licence --port=8080 9090 workers 4 8 info https://chat.example.com/in/ a conf spec peers key pin",
			"value password: changeme")
		version := func(licence, outputs string) []redact.Input {
			inputs := redact.InputsIn("values", map[string]any{"licence": licence, "outputs": outputs, "hook": "tok-4711", "mode": "password"})
			return append(inputs, redact.Input{Name: `source.files["app.yaml"]`, Text: "door: 90417263", Kind: redact.Document})
		}
		return public, redact.JoinInputs(
			version("amber-Heron-31", "Host elastic\nRetry never"), version("violet-Otter-58", "Host search\n\nRetry five\nTls strict"))
	}, passwords...)
}

func TestDetailsOfFreeText(t *testing.T) {
	t.Parallel()
	sum := func(digit string) string { return strings.Repeat(digit+"f", 32) }
	for name, test := range map[string]struct {
		before, after string
		edited        bool
		want          string
	}{
		"the source's own text": {before: "{args: [--port=8080]}", after: "{args: [--port=9090]}", want: `.args: ["--port=8080"] -> ["--port=9090"]`},
		"a plain field":         {before: "{image: amber-Heron-31}", after: "{image: b}", want: `.image: "amber-Heron-31" -> "b"`},
		"an input changes": {
			before: "{data: {a: amber-Heron-31}}", after: "{data: {a: violet-Otter-58}}",
			want: ".data.a: changes with values.licence",
		},
		"it is a part of an item": {
			before: "{args: [--serve, --licence=amber-Heron-31]}", after: "{args: [--serve, --licence=violet-Otter-58]}",
			want: `.args: "--licence=…" changes with values.licence`,
		},
		"beside a change of the source": {
			before: "{args: [--serve, --licence=amber-Heron-31, tok-4711]}", after: "{args: [--serve, --licence=violet-Otter-58, --h2c, tok-4711]}",
			want: `.args:
      "--serve"
    ~ "--licence=…" changes with values.licence
    + "--h2c"
      (from values.hook)`,
		},
		"an input arrives": {before: "{data: {a: info}}", after: "{data: {a: tok-4711}}", want: `.data.a: "info" -> (from values.hook)`},
		"an inline text leaves": {
			before: `{data: {door: "90417263"}}`, after: "{data: {}}",
			want: `.data.door: (from source.files["app.yaml"]) -> (removed)`,
		},
		"several lines have one cause": {
			before: `{data: {conf: "workers 4\n--serve\n  Host elastic\n  Retry never\n"}}`,
			after:  `{data: {conf: "workers 8\n--serve\n  Host search\n\n  Retry five\n  Tls strict\n"}}`,
			want: `.data.conf:
    - workers 4
    + workers 8
      …
    ~ this part changes with values.outputs`,
		},
		"a checksum": {
			before: "{data: {a: " + sum("1") + "}}", after: "{data: {a: " + sum("2") + "}}",
			want: ".data.a: gets another checksum",
		},
		"an encoded input": {before: "{data: {a: YW1iZXI=}}", after: "{data: {a: dmlvbGV0}}", want: ".data.a: changes, but the text is hidden"},
		"the digest of a long text": {
			before: `{data: {a: "` + fields.Elide("amber") + `"}}`, after: `{data: {a: "` + fields.Elide("violet") + `"}}`,
			want: ".data.a: changes, but the text is hidden",
		},
		"a secret was rotated by hand": {
			before: "{data: {a: https://chat.example.com/in/typed9}}", after: "{data: {a: https://chat.example.com/in/tok-4711}}", edited: true,
			want: `.data.a: "https://chat.example.com/in/…" differs from values.hook`,
		},
		"the source's own text was edited": {
			before: "{env: [{name: B, value: tok-4711}, {name: A, value: trace}]}", after: "{env: [{name: A, value: info}, {name: B, value: tok-4711}]}",
			edited: true,
			want:   `.env[A].value: "trace" -> "info"`,
		},
		"it got an input by hand": {
			before: "{data: {a: trace tok-4711}}", after: "{data: {a: info}}", edited: true,
			want: `.data.a: "trace (from values.hook)" -> "info"`,
		},
		"the old side is of unknown origin": {before: "{data: {a: trace}}", after: "{data: {a: info}}", want: `.data.a: (hidden text) -> "info"`},
		"an input is a key": {
			before: "{data: {amber-Heron-31: info}}", after: "{data: {violet-Otter-58: info}}",
			want: ".data.(hidden key): changes, but the text is hidden",
		},
		"an input names an item": {
			before: "{apiVersion: a.b/v1, peers: [{key: tok-4711, pin: 4}]}", after: "{apiVersion: a.b/v1, peers: [{key: tok-4711, pin: 8}]}",
			want: ".peers[0].pin: 4 -> 8",
		},
		"an input is the key of a password": {
			before: `{data: {a: "info"}}`, after: `{data: {a: "password=changeme"}}`,
			want: `.data.a: "info" -> "(from values.mode)=(sensitive)"`,
		},
	} {
		c := changeOf(t, "A/a", test.before, test.after)
		free := diff.FreeText{Censor: censorOfShop()}
		if test.edited {
			free.Manifest = parsed(t, test.after).Object
		}
		c.Privacy = func(string) diff.Privacy { return diff.Privacy{FreeText: free} }

		got := strings.TrimLeft(strings.TrimPrefix(Details(c, false), "A/a"), ":\n ")
		if diff := cmp.Diff(test.want+"\n", got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// The search skips an input of a few characters, so the rule hides all of its value. That is no change of the source.
func TestAShortInputChangesOneLine(t *testing.T) {
	t.Parallel()
	const args = "{args: [migrate to RELEASE]}"
	for name, test := range map[string]struct{ was, is, before, after, want string }{
		"it gets longer":  {"3.9", "3.10", args, args, `.args: "migrate to …" changes with values.release`},
		"it gets shorter": {"3.10", "3.9", args, args, ".args: changes with values.release"},
		"it stays short":  {"3.8", "3.9", args, args, ".args: changes with values.release"},
		"a field": {
			"3.9", "3.10", "{data: {a: migrate to RELEASE}}", "{data: {a: migrate to RELEASE}}",
			`.data.a: "migrate to …" changes with values.release`,
		},
		"another input takes its place": {
			"3.9", "3.9", "{data: {a: migrate to RELEASE}}", "{data: {a: migrate to latest}}",
			`.data.a: (from values.release) -> "migrate to (from values.channel)"`,
		},
	} {
		censor := redact.NewCensor(func() (redact.Vocabulary, []redact.Input) {
			public := redact.Vocabulary{}
			public.Add("a migrate to")
			version := func(release string) []redact.Input {
				return redact.InputsIn("values", map[string]any{"release": release, "channel": "latest"})
			}
			return public, redact.JoinInputs(version(test.was), version(test.is))
		})
		c := changeOf(t, "A/a", strings.ReplaceAll(test.before, "RELEASE", test.was), strings.ReplaceAll(test.after, "RELEASE", test.is))
		c.Privacy = func(string) diff.Privacy { return diff.Privacy{FreeText: diff.FreeText{Censor: censor}} }

		if diff := cmp.Diff("A/a: "+test.want+"\n", Details(c, false)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// Each of these values has only public words, or a form that is printed in any case.
func TestAGuessHidesWhatTheRuleForWordsPrints(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ before, after, password, hidden string }{
		"a password of one word":    {"{host: info}", "{host: sesame}", "sesame", "sesame"},
		"one in the form of a host": {"{host: info}", "{host: open.sesame}", "open.sesame", "sesame"},
		"its counterpart":           {"{host: typed}", "{host: sesame}", "sesame", "typed"},
		"its encoding in an image":  {"{image: a}", "{image: a/616d626572}", "amber", "616d"},
		"one that the source has":   {"{data: {a: info}}", "{data: {a: changeme}}", "changeme", "changeme"},
	} {
		details := func(passwords *redact.Redactor) string {
			c := changeOf(t, "A/a", test.before, test.after)
			c.Privacy = func(string) diff.Privacy {
				return diff.Privacy{FreeText: diff.FreeText{Censor: censorOfShop(passwords), HasPassword: passwords.Finds}}
			}
			return Details(c, false) + Text(overview.Of(c, nil))
		}
		if got := details(nil); !strings.Contains(got, test.hidden) {
			t.Errorf("%s: the rule alone hides it, so the guess may be needless:\n%s", name, got)
		}
		if got := details(redact.New(test.password)); strings.Contains(got, test.hidden) {
			t.Errorf("%s is printed:\n%s", name, got)
		}
	}
}

func TestAReferenceIsTrue(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ otherWas, otherIs, want string }{
		"another value changes alike":     {"public", "internal", "values.other or values.own"},
		"it had another text":             {"mixed", "internal", "values.own"},
		"it has always had the same text": {"internal", "internal", "values.own"},
	} {
		censor := redact.NewCensor(func() (redact.Vocabulary, []redact.Input) {
			version := func(own, other string) []redact.Input {
				return redact.InputsIn("values", map[string]any{"own": own, "other": other})
			}
			return redact.Vocabulary{"a": true}, redact.JoinInputs(version("internal", test.otherIs), version("public", test.otherWas))
		})
		c := changeOf(t, "A/a", "{data: {a: public}}", "{data: {a: internal}}")
		c.Privacy = func(string) diff.Privacy { return diff.Privacy{FreeText: diff.FreeText{Censor: censor}} }

		if diff := cmp.Diff("A/a: .data.a: changes with "+test.want+"\n", Details(c, false)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestLongTextsReferToInputs(t *testing.T) {
	t.Parallel()
	text := func(workers, licence string) string {
		return strings.Repeat("--serve\n", 2000) + "workers " + workers + "\ninfo\nlicence: " + licence + "\n"
	}
	before, after := text("4", "amber-Heron-31"), text("8", "violet-Otter-58")
	c := changeOf(t, "A/a", `{data: {conf: "`+fields.Elide(before)+`"}}`, `{data: {conf: "`+fields.Elide(after)+`"}}`)
	c.LongTexts = map[string]string{fields.Elide(before): before, fields.Elide(after): after}
	c.Privacy = func(string) diff.Privacy { return diff.Privacy{FreeText: diff.FreeText{Censor: censorOfShop()}} }

	want := "A/a\n  .data.conf:\n    - workers 4\n    + workers 8\n      …\n    ~ licence: … changes with values.licence\n"
	if diff := cmp.Diff(want, Details(c, false)); diff != "" {
		t.Error(diff)
	}
}

// A guessed password hides only its own line, and the other lines still follow the rule for free text.
func TestLinesBesideAGuessedPasswordReferToInputs(t *testing.T) {
	t.Parallel()
	c := changeOf(t, "A/a", `{data: {conf: "a hunter2\nworkers 4\nlicence: amber-Heron-31\n"}}`,
		`{data: {conf: "a hunter2\nworkers 8\nlicence: violet-Otter-58\n"}}`)
	c.Privacy = func(string) diff.Privacy {
		return diff.Privacy{FreeText: diff.FreeText{Censor: censorOfShop(redact.New("hunter2")), HasPassword: redact.New("hunter2").Finds}}
	}

	want := "A/a\n  .data.conf:\n    - workers 4\n    + workers 8\n    ~ licence: … changes with values.licence\n"
	if diff := cmp.Diff(want, Details(c, false)); diff != "" {
		t.Error(diff)
	}
}

func TestOverviewAndEntriesPrintNoInput(t *testing.T) {
	t.Parallel()
	const key = "Feed.a.b/orders"
	c := changeOf(t, key, "{apiVersion: a.b/v1, spec: {pin: 90417263, workers: 4, peers: [{key: tok-4711, a: 1}]}}",
		"{apiVersion: a.b/v1, spec: {pin: 55512345, workers: 8, peers: [{key: tok-4711, a: 2}]}}")
	c.Privacy = func(string) diff.Privacy { return diff.Privacy{FreeText: diff.FreeText{Censor: censorOfShop()}} }

	got := strings.Join(overview.Of(c, overview.Order{}), "\n")
	if !strings.Contains(got, "pin, workers 4 -> 8") {
		t.Errorf("the overview must name the PIN without its values:\n%s", got)
	}

	withInputs := component.Hidden{Inputs: func() []redact.Input { return nil }}
	for want, hidden := range map[string]component.Hidden{".spec.peers[0].a": withInputs, ".spec.peers[tok-4711].a": {}} {
		if got := EntryFields(key, c.Before[key], c.After[key], hidden.PathPrivacy()); !strings.HasPrefix(got, want) {
			t.Errorf("got the entry %q, want %q", got, want)
		}
	}
}

func TestWarningsReferToInputs(t *testing.T) {
	t.Parallel()
	view := ViewOf(component.OwnerLabels{}, &decide.Change{Want: &component.Want{}, Privacy: diff.Privacy{FreeText: diff.FreeText{Censor: censorOfShop()}}})
	live := parsed(t, "{data: {a: typed9, added: info, pin: amber-Heron-31}}")

	want := []string{
		"     .data.a: differs from values.hook",
		`     .data.added: "info" -> (removed)`,
		"     .data.pin: (from values.licence) -> (removed)",
	}
	if diff := cmp.Diff(want, view.Differences(live, parsed(t, "{data: {a: tok-4711}}"))); diff != "" {
		t.Error(diff)
	}

	for field, want := range map[string]bool{"a": true, "added": false, "pin": false} {
		edited := fieldpath.NewSet(fieldpath.MakePathOrDie("data", field), fieldpath.MakePathOrDie("data", "pin"))
		if got := view.HidesLiveText(edited, live); got != want {
			t.Errorf("%s hides live text: %v", field, got)
		}
	}
}
