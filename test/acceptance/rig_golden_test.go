package acceptance

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "write the golden files instead of comparing with them")

// varyingParts is what differs from run to run, and what stands for it.
var varyingParts = []struct {
	pattern *regexp.Regexp
	instead string
}{
	// OpenTofu's own words.
	{regexp.MustCompile(`OpenTofu`), "Terraform"},
	{regexp.MustCompile(`"tofu apply"`), `"terraform apply"`},
	{regexp.MustCompile(`registry\.opentofu\.org`), "registry.terraform.io"},
	{regexp.MustCompile(`is tainted, so it must be replaced`), "is tainted, so must be replaced"},
	{regexp.MustCompile(`(?m)^( *)- ("[^"\n]*"),\n *\+ \(known after apply\),`), "$1~ $2 -> (known after apply),"},
	{regexp.MustCompile(`\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b`), "UID"},
	{regexp.MustCompile(`\b20\d\d-\d\d-\d\d[T\s]\d\d:\d\d:\d\d(Z|\sUTC)`), "TIME"},
	{regexp.MustCompile(`left-by=[a-z2-7]{52}`), "left-by=HASH"},
	{regexp.MustCompile(`(config-change": ?|config-change: (?:\S+ -> )?)"[0-9a-f]{10}"`), `$1"RESTART"`},
	{regexp.MustCompile(`sha256:[0-9a-f]+`), "sha256:DIGEST"},
	{regexp.MustCompile(`(checksum/\w+" = ")[0-9a-f]{64}" -> "[0-9a-f]{64}`), "${1}DIGEST\" -> \"DIGEST"},
	{regexp.MustCompile(`(Pod \w+)-[0-9a-z]{8,10}-[0-9a-z]{5}\b`), "$1-HASH"},
	{regexp.MustCompile(`(Pod (?:migrate|cleanup))-[0-9a-z]{5}\b`), "$1-HASH"},
	{regexp.MustCompile(`(ReplicaSet "\w+)-[0-9a-z]{8,10}\b`), "$1-HASH"},
	{regexp.MustCompile(`after \d+(m\d+)?s\b`), "after SECONDS"},
	{regexp.MustCompile(`\b\d+ restarts`), "N restarts"},
	// The reason depends on which events have arrived before the timeout.
	{regexp.MustCompile(`(?m)^(Cause: Deployment web:) \w+$`), "$1 REASON"},
	{regexp.MustCompile(`by\s\S+,\sprocess\s\d+\b`), "by HOST, process N"},
	{regexp.MustCompile(`\((\d+m)?\d+s ago(, \d+ times)?\)`), "(SECONDS ago)"},
	{regexp.MustCompile(`\bpod (\w+)-[0-9a-z]{8,10}-[0-9a-z]{5}_`), "pod $1-HASH_"},
	{regexp.MustCompile(`(?m)^\S+: (Refreshing state|Still )\S*.*\n`), ""},
}

// normalised is a text without what differs from run to run.
func normalised(text string) string {
	for _, c := range varyingParts {
		text = c.pattern.ReplaceAllString(text, c.instead)
	}
	return strings.Trim(text, "\n") + "\n"
}

var (
	// preamble is what Terraform explains before a plan.
	preamble = regexp.MustCompile(`(?s)^.*?(Terraform will perform the following actions:|generating this plan\.)\n`)
	// epilogue is what it explains after one.
	epilogue = regexp.MustCompile(`(?s)\n─{20,}\n.*?(\n\n|$)`)
)

// withoutExplanations is what a plan says, without what differs from run to run and without
// Terraform's own explanations.
func withoutExplanations(text string) string {
	return strings.Trim(epilogue.ReplaceAllString(preamble.ReplaceAllString(normalised(text), ""), "\n"), "\n") + "\n"
}

// unwrapped joins the lines of paragraphs that Terraform has wrapped, which it does according to
// the length of paths.
func unwrapped(text string) string {
	return wrapped.ReplaceAllString(text, "$1 $2")
}

var wrapped = regexp.MustCompile(`(\S)\n(\S)`)

// isOpenTofu says that the CLI is OpenTofu's.
func (s *story) isOpenTofu() bool { return strings.Contains(filepath.Base(s.world.terraform), "tofu") }

// providerText is what is not up to the CLI: from the first warning or error on. OpenTofu prints changes of
// lists and of write-only attributes in its own way.
func providerText(text string) string {
	if at := ownText.FindStringIndex(text); at != nil {
		return text[at[0]:]
	}
	return ""
}

var ownText = regexp.MustCompile(`(?m)^(Warning|Error): `)

// golden compares a text that a user reads with testdata/golden/NAME.txt; under OpenTofu only what is
// providerText of it.
func (s *story) golden(name, text string) {
	s.Helper()
	text = withoutExplanations(strings.ReplaceAll(text, s.suffix, "-xxxxxx"))
	for _, private := range []string{s.path, s.kubeconfig, "PRIVATE KEY"} {
		if strings.Contains(text, private) {
			s.Fatalf("%s: the text contains %s:\n%s", name, private, text)
		}
	}
	path := filepath.Join("testdata", "golden", name+".txt")
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			s.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			s.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		s.Fatalf("run the test with -update to write the golden file: %v", err)
	}
	if s.isOpenTofu() {
		want, text = []byte(providerText(string(want))), providerText(text)
	}
	if diff := cmp.Diff(strings.Split(string(want), "\n"), strings.Split(text, "\n")); diff != "" {
		s.Errorf("%s (-want +got):\n%s", path, diff)
	}
}
