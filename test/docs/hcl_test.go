package docs_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// TestHCL validates each HCL block of the manual with the CLI and the provider.
func TestHCL(t *testing.T) {
	testneed.Acceptance(t)
	pages := manual(t)
	problems := validate(t, pages)
	for name := range pages {
		t.Run(name, func(t *testing.T) {
			for _, problem := range problems[name] {
				t.Error(problem)
			}
		})
	}
}

func TestHCLProblems(t *testing.T) {
	testneed.Acceptance(t)
	// The arguments are in line 6 of the page.
	resource := func(arguments string) string {
		return "resource \"component\" \"a\" {\nname = \"a\"\nnamespace = var.a\nsource = { directory = \"a\" }\n" + arguments + "\n}"
	}
	source := func(value string) string { return strings.Replace(resource(""), `{ directory = "a" }`, value, 1) }
	cases := map[string]struct{ code, want string }{
		"references":              {resource(`values = [local.a, module.a.b, aws_vpc.a.id, component.b["c"].status, file("a")]`), ""},
		"a misspelt argument":     {resource("depends_on = [\nmodule.a,\n]\nvaleus = {}"), `:9: Unsupported argument`},
		"a misspelt block":        {resource("timeouts {\ncrate = \"1m\"\n}"), `:7: Unsupported argument`},
		"a misspelt nested key":   {source(`{ git = { url = "https://example.com/a", tga = "v1" } }`), ":2: Unknown key source.git.tga"},
		"a misspelt key in lists": {resource(`set = [{ name = "a", value = "b", typ = "string" }]`), `:6: the key "typ"`},
		"a misspelt key in maps":  {resource(`export = { a = { objetc = "b" } }`), `:6: the key "objetc"`},
		"an invalid value":        {resource(`delete_policy = "Keep"`), ":6: "},
		"a misspelt attribute":    {`output "a" { value = component.a.statsu }`, ":2: Unsupported attribute"},
		"a missing argument":      {`data "component_status" "a" { name = "a" }`, ":2: Missing required argument"},
		"a lone argument":         {`wait = "Ready"`, ":2: the argument wait"},
		"a lone block":            {"patch {}", ":2: Unsupported block type"},
		"an ellipsis":             {resource("..."), ":6: "},
		"a provider":              {"provider \"component\" {\nkubernetes {\nconfig_pth = \"a\"\n}\n}", ":4: Unsupported argument"},
		"another provider":        {`resource "aws_vpc" "a" { tags = mrege({}) }`, ":2: Call to unknown function"},
		"the provider's address":  {"terraform {\nrequired_providers {\ncomponent = { source = \"a/b\" }\n}\n}", ":4: the source"},
		"an action":               {"action \"component_wait\" \"a\" {\nconfig {\n" + named + "timeot = 1\n}\n}", ":6: Unsupported argument"},
		"a list":                  {"list \"component\" \"a\" {\nprovider = component\nconfig {\nnamspace = 1\n}\n}", ":5: Unsupported"},
		"an import":               {"import {\nto = component.a\nidentity = { name = \"a\", namspace = \"b\" }\n}", `:4: the key "namspace"`},
		"a move":                  {"moved {\nfrom = helm_release.a\n}", ":2: Missing required argument"},
		"a test with a module":    {"run \"a\" {\nmodule {\nsource = \"./a\"\n}\nvariables {\nb = run.c.d\n}\n}", ""},
		"a test":                  {"run \"a\" {\ncomand = plan\n}", ":3: Unsupported argument"},
	}
	pages := map[string]string{}
	for name, c := range cases {
		pages[name] = "```terraform\n" + c.code + "\n```\n"
	}
	problems := validate(t, pages)
	for name, c := range cases {
		if got := strings.Join(problems[name], "\n"); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// validate returns the problems with the HCL blocks of each page. Warnings count, too.
func validate(t *testing.T, pages map[string]string) map[string][]string {
	t.Helper()
	// Earlier versions and OpenTofu know neither actions nor list blocks.
	terraform := testneed.Program(t, "terraform-current")
	folder, provider := t.TempDir(), t.TempDir()
	if err := tfcli.BuildProvider(t.Context(), root, provider); err != nil {
		t.Fatal(err)
	}
	cli, err := tfcli.New(folder, terraform, provider)
	if err != nil {
		t.Fatal(err)
	}
	write := func(name, content string) {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("main.tf", requirements)
	schemas := ask[tfjson.ProviderSchemas](t, cli, "providers", "schema", "-json")
	c := &configuration{
		schema: schemas.Schemas["registry.terraform.io/kubewave/component"], files: map[string]origin{}, problems: map[string][]string{},
	}
	for name, page := range pages {
		for _, s := range snippets(page) {
			if s.isHCL() {
				c.add(name, s)
			}
		}
	}
	write("main.tf", c.base())
	for name, file := range c.files {
		write(name, file.content)
	}
	// One error can hide others, so the files with errors are taken out until the rest is valid.
	for valid := false; !valid; {
		result := ask[tfjson.ValidateOutput](t, cli, "validate", "-json", "-query")
		for name := range c.assign(t, result.Diagnostics) {
			if err := os.Remove(filepath.Join(folder, name)); err != nil {
				t.Fatal(err)
			}
		}
		valid = result.Valid
	}
	return c.problems
}

// assign reports each diagnostic for its page, and returns the files that have one.
func (c *configuration) assign(t *testing.T, diagnostics []tfjson.Diagnostic) map[string]bool {
	t.Helper()
	files := map[string]bool{}
	for _, d := range diagnostics {
		name := ""
		if d.Range != nil {
			name = d.Range.Filename
		}
		file, ofPage := c.files[name]
		switch {
		case d.Severity == tfjson.DiagnosticSeverityWarning && (!ofPage || strings.HasSuffix(name, ".tftest.hcl")):
			// The CLI warns about the development build, and about overrides of resources that have other names here.
		case !ofPage:
			t.Fatalf("an error belongs to no page: %s: %s: %s", name, d.Summary, d.Detail)
		default:
			c.report(file.page, file.line+d.Range.Start.Line-1, d.Summary+": "+d.Detail)
			files[name] = true
		}
	}
	return files
}

// ask runs a command of the CLI, and decodes its answer.
func ask[Answer any](t *testing.T, cli *tfcli.Dir, args ...string) *Answer {
	t.Helper()
	answer := new(Answer)
	result, err := cli.Run(t.Context(), args...)
	if err == nil {
		err = json.Unmarshal([]byte(result.Stdout), answer)
	}
	if err != nil {
		t.Fatalf("terraform %s: %v\n%s%s", strings.Join(args, " "), err, result.Stdout, result.Stderr)
	}
	return answer
}
