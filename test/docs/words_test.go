package docs_test

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"
	"testing"
)

// ownWords matches phrases for which Kubernetes and Terraform have other words, with what to write instead.
var ownWords = []struct {
	pattern *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`(?i)\b(YAML|JSON|PEM|empty) texts?\b|\bis (not )?a text\.`), "string"},
	{regexp.MustCompile(`(?i)\bvolume claims?\b`), "PersistentVolumeClaim or PVC"},
	{regexp.MustCompile(`(?i)\bobjects? of (others|somebody else)\b`), "objects that the component does not manage"},
	{regexp.MustCompile("(?i)\\b(a|the|another|no|provider's) blocks? `?(registry|cluster|decryption|kubernetes|eks)\\b"), "a registry block"},
	{regexp.MustCompile("(?i)\\bthe attribute `?(cluster|files|name|username)\\b"), "the cluster argument"},
	{regexp.MustCompile(`(?i)\binstances? of (a|the|its) (CRD|type)\b`), "custom resource"},
}

// wordProblems returns the phrases of a text that are not the words of Kubernetes and Terraform.
func wordProblems(text string) []string {
	text = strings.Join(strings.Fields(text), " ")
	var problems []string
	for _, phrase := range ownWords {
		if found := phrase.pattern.FindString(text); found != "" {
			problems = append(problems, `"`+found+`": write "`+phrase.instead+`" or similar`)
		}
	}
	return problems
}

func TestWordsOfTheManual(t *testing.T) {
	for name, page := range manual(t) {
		for _, problem := range wordProblems(page) {
			t.Errorf("%s: %s", name, problem)
		}
	}
}

// wordOfTheCode matches terms of the code.
var wordOfTheCode = regexp.MustCompile(`(?i)\b(private\s+state|inventory|fingerprints?|ledger|forecasts?|stor(y|ies))\b`)

func TestGuidesUseNoWordsOfTheCode(t *testing.T) {
	for name, page := range read(t, root+"/docs/guides") {
		for _, word := range wordOfTheCode.FindAllString(strings.Join(sentences(page), "\n"), -1) {
			t.Errorf("docs/guides/%s: users do not know the term %q. Say what they see instead", name, word)
		}
	}
}

// TestWordsOfMessages checks every string, because a noun such as "volume claim" is often a string of its own.
func TestWordsOfMessages(t *testing.T) {
	// Programs read this title in the JSON output of the plugin, so it cannot change.
	const titleInJSON = "objects of others"
	eachFile(t, func(files *token.FileSet, _ string, file *ast.File) {
		ast.Inspect(file, func(node ast.Node) bool {
			expression, _ := node.(ast.Expr)
			if text, ok := literalText(expression); ok && text != titleInJSON {
				for _, problem := range wordProblems(text) {
					t.Errorf("%s: %s", files.Position(node.Pos()), problem)
				}
			}
			return true
		})
	})
}

func TestWordProblems(t *testing.T) {
	for text, want := range map[string]int{
		"an object or a YAML text":               1,
		"2 volume\nclaims will grow":             1,
		"Set it in a block `registry`.":          1,
		"Set it in a `registry` block.":          0,
		"a text file, and a YAML string":         0,
		"the StatefulSet's volumeClaimTemplates": 0,
	} {
		if problems := wordProblems(text); len(problems) != want {
			t.Errorf("%q: got %q, want %d problems", text, problems, want)
		}
	}
}
