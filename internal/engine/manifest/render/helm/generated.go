package helm

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"text/template/parse"

	"github.com/Masterminds/sprig/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// helpersAPI is the API version under which the templates of charts look up the functions of
// [generate.Session]: Helm does not let callers replace its functions, but asks us for lookups.
const helpersAPI = "generated.terraform-provider-component"

// generatingChart contains the rewritten templates of a chart that generates values.
type generatingChart struct {
	// texts are the rewritten templates by their paths. They are nil for a chart that generates
	// nothing.
	texts map[string][]byte
	// watched means that every call of a function that is not repeatable reaches the session, even
	// in a text that a template puts together and evaluates.
	watched bool
}

// newGeneratingChart looks for calls in everything that templates can evaluate, which includes
// values and other files.
func newGeneratingChart(known *rewrites, loaded helmlib.Part, values map[string]any) *generatingChart {
	found := map[generate.Kind]bool{}
	generates := callsOf(loaded, found) || valueGenerates(values) || found[generate.Random] || found[generate.Clock]
	g := &generatingChart{watched: generates || !mentionsTpl(loaded)}
	if generates || found[generate.Unordered] {
		g.texts = map[string][]byte{}
		g.rewrite(known, loaded, !generates)
	}
	return g
}

// mentionsTpl reports whether a template may call the function tpl.
func mentionsTpl(loaded helmlib.Part) bool {
	return slices.ContainsFunc(loaded.Templates, func(file helmlib.File) bool { return bytes.Contains(file.Data, []byte("tpl")) }) ||
		slices.ContainsFunc(loaded.Subcharts, mentionsTpl)
}

// callsOf adds the kinds of functions that the templates of a chart call. It reports whether there
// are calls in values and other files, which templates may evaluate.
func callsOf(loaded helmlib.Part, found map[generate.Kind]bool) bool {
	evaluated := valueGenerates(loaded.Defaults)
	for _, file := range loaded.Templates {
		maps.Copy(found, generate.Calls(string(file.Data), "{{"))
	}
	for _, file := range loaded.Files {
		evaluated = evaluated || len(generate.Calls(string(file.Data), "{{")) > 0
	}
	for _, dependency := range loaded.Subcharts {
		evaluated = callsOf(dependency, found) || evaluated
	}
	return evaluated
}

// valueGenerates reports whether a text among the values would generate something as an argument of tpl.
func valueGenerates(value any) bool {
	return jsonvalue.ContainsText(value, func(text string) bool { return len(generate.Calls(text, "{{")) > 0 })
}

// rewrite rewrites the templates of a chart and its subcharts.
func (g *generatingChart) rewrite(known *rewrites, loaded helmlib.Part, orderOnly bool) {
	for _, file := range loaded.Templates {
		name := loaded.Folder + file.Name
		g.texts[name] = known.of(generate.Source{File: name, Text: string(file.Data), OrderOnly: orderOnly})
	}
	for _, subchart := range loaded.Subcharts {
		g.rewrite(known, subchart, orderOnly)
	}
}

// rewrites remembers rewritten texts.
type rewrites struct{ memo[generate.Source, []byte] }

func (r *rewrites) of(source generate.Source) []byte {
	source.Open = openHelpers()
	text, _ := r.get(source, func() ([]byte, error) { return []byte(source.RewriteText()), nil })
	return text
}

// helpers returns what rewritten templates look up.
func (c *Cache) helpers(session *generate.Session) map[string]any {
	return session.Helpers(sprig.TxtFuncMap(), func(text string) string {
		if !strings.Contains(text, "{{") {
			return text
		}
		return string(c.tpl.of(generate.Source{Text: text}))
	})
}

// openHelpers is the lookup that returns the functions of the session.
var openHelpers = sync.OnceValue(func() *parse.CommandNode {
	tree := parse.New("open")
	tree.Mode = parse.SkipFuncCheck
	parsed, err := tree.Parse(`{{lookup "`+helpersAPI+`" "Functions" "" "all"}}`, "", "", map[string]*parse.Tree{})
	if err != nil {
		panic(err) // the text is a constant
	}
	return parsed.Root.Nodes[0].(*parse.ActionNode).Pipe.Cmds[0]
})

// inRewritten matches positions in rewritten templates, which are different in the original.
var inRewritten = regexp.MustCompile(`(\.\w+)(?::\d+){1,2}(:?\s+executing "[^"]*" at <[^\n]*?>)?(\)?:\s)`)
