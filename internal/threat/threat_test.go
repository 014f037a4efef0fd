package threat_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/report"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// kinds has the threats by their spelling in the code. A warning without the field has none.
var kinds = map[string]threat.Kind{
	"":                        threat.None,
	"threat.LostVolume":       threat.LostVolume,
	"threat.Deletion":         threat.Deletion,
	"threat.PossibleDeletion": threat.PossibleDeletion,
	"threat.FormerTool":       threat.FormerTool,
	"threat.Outage":           threat.Outage,
}

// This test reads the code, so it also finds a warning that no story causes. It cannot follow a title through another
// function. Package notice checks its topics, and the rig of test/engine the warnings of its stories.
func TestEachWarningInTheCodeHasTheThreatThatTheReportInfers(t *testing.T) {
	files := token.NewFileSet()
	seen := map[threat.Kind]bool{}
	for _, declaration := range declarations(t, files) {
		for _, w := range warningsIn(declaration) {
			for _, title := range samples(w.title, declaration) {
				inferred := report.ThreatOf(title)
				seen[inferred] = true
				if kinds[w.threat] != inferred {
					t.Errorf("%s: %q has the threat %q, but the report infers %q",
						files.Position(w.title.Pos()), title, kinds[w.threat], inferred)
				}
			}
		}
	}

	for _, kind := range []threat.Kind{threat.None, threat.LostVolume, threat.PossibleDeletion, threat.FormerTool} {
		if !seen[kind] {
			t.Errorf("the test no longer finds a warning with the threat %q", kind)
		}
	}
}

// declarations returns the functions and variables of all packages in internal, without their tests.
func declarations(t *testing.T, files *token.FileSet) (all []ast.Decl) {
	t.Helper()
	err := filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		isCode := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") && !strings.Contains(path, "testdata")
		if err != nil || !isCode {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err == nil {
			all = append(all, file.Decls...)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// warning is a place in the code that makes a warning.
type warning struct {
	title  ast.Expr
	threat string
}

// warningsIn finds the literals of fault.Warning, and the warnings that go to Terraform directly, without a threat.
func warningsIn(declaration ast.Decl) (found []warning) {
	for node := range ast.Preorder(declaration) {
		switch node := node.(type) {
		case *ast.CallExpr:
			switch name := types.ExprString(node.Fun); {
			case strings.HasSuffix(name, ".AddWarning"):
				found = append(found, warning{title: node.Args[0]})
			case strings.HasSuffix(name, ".AddAttributeWarning"):
				found = append(found, warning{title: node.Args[1]})
			}
		case *ast.CompositeLit:
			switch types.ExprString(node.Type) {
			case "fault.Warning":
				found = append(found, warningOf(node)...)
			case "[]fault.Warning":
				for _, element := range node.Elts {
					if literal, ok := element.(*ast.CompositeLit); ok && literal.Type == nil {
						found = append(found, warningOf(literal)...)
					}
				}
			}
		}
	}
	return found
}

// warningOf returns the warning of a literal, or nothing if that has no title.
func warningOf(literal *ast.CompositeLit) []warning {
	var w warning
	for _, element := range literal.Elts {
		if field, ok := element.(*ast.KeyValueExpr); ok {
			switch types.ExprString(field.Key) {
			case "Title":
				w.title = field.Value
			case "Threat":
				w.threat = types.ExprString(field.Value)
			}
		}
	}
	if w.title == nil {
		return nil
	}
	return []warning{w}
}

// samples returns texts that an expression in a declaration can have. A "2" stands for each name and number.
func samples(expression ast.Expr, in ast.Decl) (texts []string) {
	switch e := expression.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil {
			texts = []string{text}
		}
	case *ast.BinaryExpr:
		texts = filledIn([]string{"%s%s"}, []ast.Expr{e.X, e.Y}, in)
	case *ast.Ident:
		for _, value := range assignedBefore(e, in) {
			texts = append(texts, samples(value, in)...)
		}
	case *ast.CallExpr:
		switch types.ExprString(e.Fun) {
		case "fmt.Sprintf":
			texts = filledIn(samples(e.Args[0], in), e.Args[1:], in)
		case "phrase.Plural":
			texts = append(samples(e.Args[1], in), samples(e.Args[2], in)...)
		case "phrase.Counted":
			texts = append(filledIn([]string{"1 %s"}, e.Args[1:2], in), filledIn([]string{"2 %s"}, e.Args[2:], in)...)
		}
	}
	if len(texts) == 0 {
		return []string{"2"}
	}
	return texts
}

// firstVerb matches a format up to its first verb.
var firstVerb = regexp.MustCompile(`^([^%]*)%[a-z]`)

// filledIn returns the formats with each combination of the samples of their arguments.
func filledIn(formats []string, arguments []ast.Expr, in ast.Decl) []string {
	for _, argument := range arguments {
		var filled []string
		for _, format := range formats {
			for _, text := range samples(argument, in) {
				filled = append(filled, firstVerb.ReplaceAllString(format, "${1}"+text))
			}
		}
		formats = filled
	}
	return formats
}

// assignedBefore returns the values that a declaration assigns to a variable before this use of it.
func assignedBefore(use *ast.Ident, in ast.Decl) (values []ast.Expr) {
	for node := range ast.Preorder(in) {
		assignment, ok := node.(*ast.AssignStmt)
		if ok && assignment.End() < use.Pos() && types.ExprString(assignment.Lhs[0]) == use.Name {
			values = append(values, assignment.Rhs[0])
		}
	}
	return values
}
