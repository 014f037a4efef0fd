package redact

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func censorOf(source string, inputs ...Input) *Censor {
	return NewCensor(func() (Vocabulary, []Input) {
		public := Vocabulary{}
		public.Add(source)
		return public, inputs
	})
}

func printed(text string, lines []Line) string {
	if lines == nil {
		return text
	}
	var all []string
	for _, line := range lines {
		shown := line.Shown[0]
		for i, gap := range line.Gaps {
			shown += gap.String() + line.Shown[i+1]
		}
		all = append(all, shown)
	}
	return strings.Join(all, "\n")
}

func TestFreeTextShowsOnlyPublicWords(t *testing.T) {
	t.Parallel()
	censor := censorOf("--level={{ .level }} # info, debug\n--licence --port=8080 postgres://app@db ${hook} api_url Größe \"\\nserve\"",
		Input{Name: "values.level", Text: "debug"},
		Input{Name: "values.licence", Text: "amber-Heron-31"},
		Input{Name: "values.pin", Text: "x7q"},
		Input{Name: "values.signs", Text: "!$%&"},
		Input{Name: "values.file", Text: "first line\n  second line\n"},
		Input{Text: "extraFlag", Kind: Key},
		Input{Name: `source.files["a.yaml"]`, Text: "data: {door: 90417263}", Kind: Document},
		Input{Name: "post_build.substitute.hook", Text: "tok-4711", Variable: "hook"},
		Input{Name: "post_build.substitute.unused", Text: "info", Variable: "unused"},
	)

	for name, test := range map[string]struct{ text, want string }{
		"the source's own text":            {"--port=8080", "--port=8080"},
		"in another case":                  {"INFO Größe", "INFO Größe"},
		"a key of the values":              {"--extraFlag=true8080", "--extraFlag=(hidden text)"},
		"a word after an escape":           {"serve", "serve"},
		"a switch":                         {"False", "False"},
		"a small number":                   {"250", "250"},
		"a longer number":                  {"2500", "(hidden text)"},
		"an input":                         {"postgres://app:amber-Heron-31@db", "postgres://app:(from values.licence)@db"},
		"an input of public words":         {"--level=debug", "--level=(from values.level)"},
		"an input without words":           {"app !$%&", "app (from values.signs)"},
		"a short input":                    {"--licence=x7q", "--licence=(from values.pin)"},
		"the lines of an input":            {"  first line\n    second line\ninfo", "  (from values.file)\n    (from values.file)\ninfo"},
		"a part of an input":               {"api_url: HERON", "api_url: (from values.licence)"},
		"an input within a word":           {"-pamber-Heron-31", "(hidden text)"},
		"an encoded input":                 {"  - api_url: YW1iZXI=", "  - api_url: (hidden text)"},
		"signs beside a private word":      {"--licence=!?info/zzz!?", "--licence=(hidden text)"},
		"signs that follow no key":         {"--licence===!=zzz", "--licence=(hidden text)"},
		"all that follows it":              {"--port=8080 --licence=zzz --level=info", "--port=8080 --licence=(hidden text)"},
		"an input before it":               {"--level=debug --licence=zzz", "--level=(from values.level) --licence=(hidden text)"},
		"a checksum":                       {strings.Repeat("0f", 32), "(checksum)"},
		"a text of an inline file":         {"90417263", `(from source.files["a.yaml"])`},
		"a variable":                       {"app/tok-4711", "app/(from post_build.substitute.hook)"},
		"a variable in an inline file":     {"door/tok-4711", `(from post_build.substitute.hook and source.files["a.yaml"])`},
		"a variable that no file asks for": {"--level=info", "--level=info"},
	} {
		if got := printed(test.text, censor.Lines(test.text)); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}

	const edit = "trace amber-Heron-31"
	if got := printed(edit, censor.LinesOfEdit(edit)); got != "trace (from values.licence)" {
		t.Errorf("an edit: got %q", got)
	}
	if !censor.DependsOn("hook") || censor.DependsOn("unused") || censor.DependsOn("hoo") {
		t.Error("only a variable that a file mentions is an input")
	}
	if got := censor.PublicWords([]string{"--port=8080 amber zzz", "--LEVEL=${hook}"}).String(); got != "8080 hook level port" {
		t.Errorf("the public words are %q", got)
	}
}

func TestAGuessTakesWordsAway(t *testing.T) {
	t.Parallel()
	censor := NewCensor(func() (Vocabulary, []Input) {
		public := Vocabulary{}
		public.Add("login as open-sesame YWRtaW46b3Blbi1zZXNhbWU= door level info")
		return public, []Input{{Name: "values.password", Text: "info-door"}}
	}, New("open-sesame", "info-door"), nil)

	for text, want := range map[string]string{
		"level: info\nlogin: as open-sesame": "level: info\nlogin: (hidden text)",
		"login=YWRtaW46b3Blbi1zZXNhbWU=":     "(hidden text)",
		"login as info-door":                 "login as (from values.password)",
		"login as INFO-DOOR":                 "(from values.password)",
		"open door":                          "open door",
	} {
		if got := printed(text, censor.Lines(text)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAllInputsWithATextAreNamed(t *testing.T) {
	t.Parallel()
	censor := censorOf("", JoinInputs(InputsIn("values", map[string]any{
		"a": "internal", "b": "internal", "c": "x7-q", "d": "x7-q", "e": "x7-z", "f": []any{"many", "many", "many", "many"},
	}))...)

	for text, want := range map[string]string{
		"internal": "(from values.a or values.b)",
		"Q X7":     "(from values.c or values.d)",
		"many":     "(from values.f[0], values.f[1], values.f[2] or others)",
	} {
		if got := printed(text, censor.Lines(text)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestKeysThatAreShown(t *testing.T) {
	t.Parallel()
	values := map[string]any{"podAnnotations": map[string]any{"prometheus.io/scrape": "yes", "xK9bQz47WvgZ": "admin"}, "user": "amberheron"}
	inputs := append(InputsIn("values", values), Input{Text: "data: {door: a, qW3xZ8kJ2vB7: b}", Kind: Document})
	censor := censorOf("app.conf", inputs...)

	for key, want := range map[string]bool{
		"app.conf": true, "prometheus.io/scrape": true, "door": true,
		"xK9bQz47WvgZ": false, "qW3xZ8kJ2vB7": false, "amberheron": false, "AMBERHERON.conf": false,
	} {
		if got := censor.ShowsKey(key); got != want {
			t.Errorf("%s: got %v", key, got)
		}
	}
}

func TestNamesOfInputs(t *testing.T) {
	t.Parallel()
	before := InputsIn("values", map[string]any{"same": "text", "on": true, "list": []any{"a"}})
	after := InputsIn("values", map[string]any{
		"same": "text", "list": []any{"b"}, "a.b(c)": 5, "users": map[string]any{"xK9bQz47WvgZ": map[string]any{"role": "admin"}},
	})

	var got []string
	for _, input := range JoinInputs(after, before) {
		if input.Kind != Key {
			got = append(got, input.Name+" "+input.Text+map[bool]string{true: " changed"}[input.Changed])
		}
	}
	want := []string{
		"values.list[0] a changed", "values.list[0] b changed", "values.users admin changed", "values.users xK9bQz47WvgZ changed",
		`values["a.bc"] 5 changed`, "values.same text",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
