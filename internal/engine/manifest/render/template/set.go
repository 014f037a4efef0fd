package template

import (
	"errors"
	"fmt"
	"strings"
	"text/template"
	"text/template/parse"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

const (
	maxSteps    = 2_000_000 // turns of loops and pieces of text in a file
	maxDepth    = 1000      // templates within templates
	maxOutput   = 64 << 20  // bytes of an evaluated file, and of any text
	maxWritten  = 4 * maxOutput
	maxTemplate = 8 << 20 // bytes of a template: the parser is recursive
	maxItems    = 1_000_000
	maxParts    = 5_000_000 // of a value that is printed or encoded
)

// builtins contains the functions of text/template, for its parser.
var builtins = func() map[string]any {
	names := "and break call continue eq ge gt html index js le len lt ne not or print printf println slice urlquery"
	known := map[string]any{}
	for name := range strings.FieldsSeq(names) {
		known[name] = true
	}
	return known
}()

// set contains the templates of a group. Templates are executed one at a time.
type set struct {
	group     *group
	templates *template.Template
	functions template.FuncMap
	sources   []*output         // the files that are templates, in the order of their paths
	texts     map[string]string // names of the templates that tpl was given, by their text
	// current is the number of the current file.
	current int
	run     *run
	// session generates the values of random functions; nil if there are none.
	session *generate.Session
}

func newSet(g *group, session *generate.Session) *set {
	s := &set{group: g, texts: map[string]string{}, session: session}
	s.functions = functions(g, s)
	hidden := template.FuncMap{
		enterFunction: func(_, _ int) (string, error) { return "", s.run.enter() },
		leaveFunction: func(_, _ int) string { s.run.depth--; return "" },
		atFunction:    func(file, line int) (string, error) { return "", s.run.at(file, line) },
		printFunction: func(file, line int, text string, value any) (any, error) {
			return s.run.printed(file, line, text, value)
		},
		fieldFunction: optionalField,
	}
	if session != nil {
		helpers := session.Helpers(s.functions, func(text string) string { return text })
		hidden[helpersFunction] = func() any { return helpers }
	}
	s.templates = template.New("").Option("missingkey=error").Funcs(s.functions).Funcs(hidden)
	return s
}

// fileName and textName return the names of files and arguments of tpl for text/template. Its
// messages contain them. The paths of files could contain any text.
func fileName(number int) string { return fmt.Sprintf("file#%d", number) }
func textName(number int) string { return fmt.Sprintf("tpl#%d", number) }

// add parses a file. Templates can include it by its path in the folder.
func (s *set) add(out *output) error {
	number := len(s.sources)
	s.sources = append(s.sources, out)
	s.current = number
	if err := s.parse(s.templates, fileName(number), out.text, number); err != nil {
		return err
	}
	_, err := s.templates.AddParseTree(s.group.relative(out.source), s.templates.Lookup(fileName(number)).Tree)
	return err
}

// parse adds the templates of a text to a set.
func (s *set) parse(to *template.Template, name, text string, number int) error {
	trees, err := s.trees(name, text)
	if err != nil {
		return err
	}
	r := newRewriter(number, text)
	for defined, tree := range trees {
		if known := to.Lookup(defined); known != nil && parse.IsEmptyTree(tree.Root) {
			continue // as in Go: a definition of nothing replaces none
		}
		r.tree(tree)
		if s.session != nil {
			s.source(number, text).Rewrite(tree, defined == name)
		}
		if _, err := to.AddParseTree(defined, tree); err != nil {
			return err
		}
	}
	return nil
}

// source returns a text in the form that is necessary to rewrite its calls of random functions.
func (s *set) source(number int, text string) generate.Source {
	source := generate.Source{Text: text, Left: s.group.config.left, Open: newRewriter(number, "").call(helpersFunction, 0)}
	source.Open.Args = source.Open.Args[:1]
	if number >= 0 {
		source.File = s.sources[number].source
	}
	return source
}

func (s *set) trees(name, text string) (trees map[string]*parse.Tree, err error) {
	config := s.group.config
	left := config.left
	if left == "" {
		left = "{{"
	}
	if !strings.Contains(text, left) {
		wholeText := &parse.TextNode{NodeType: parse.NodeText, Text: []byte(text)}
		root := &parse.ListNode{NodeType: parse.NodeList, Nodes: []parse.Node{wholeText}}
		return map[string]*parse.Tree{name: {Name: name, ParseName: name, Root: root}}, nil
	}
	if len(text) > maxTemplate {
		return nil, fmt.Errorf("template: %s:1: the template is larger than %d MiB. If the file is not a template, add it to %s", name, maxTemplate>>20, IgnoreFile)
	}
	defer recovered(&err)
	return parse.Parse(name, text, config.left, config.right, s.functions, builtins)
}

// recovered turns a panic into an error.
func recovered(err *error) {
	if reason := recover(); reason != nil {
		*err = fmt.Errorf("the template engine crashed: %v", reason)
	}
}

// execute evaluates a file that was added before.
func (s *set) execute(number int) (err error) {
	out := s.sources[number]
	s.current = number
	out.number = number
	if s.session != nil {
		s.session.Start()
	}
	defer recovered(&err)
	err = s.templates.ExecuteTemplate(s.run, fileName(number), s.run.values)
	if errors.Is(err, errTooLarge) {
		return &problem{line: s.run.line(), cause: errTooLarge.Error()}
	}
	if err != nil {
		return err
	}
	content := append([]byte{}, s.run.top.Bytes()...)
	out.content = content
	out.marks = s.run.marks
	out.evaluated = string(content) != out.text
	return nil
}

// include evaluates a template by its name.
func (s *set) include(name string, data any) (string, error) {
	if known := s.templates.Lookup(name); known == nil || known.Tree == nil {
		return "", fmt.Errorf("the template %q does not exist", name)
	}
	return s.run.nested(func() error {
		if err := s.templates.ExecuteTemplate(s.run, name, data); err != nil {
			return s.inner(err)
		}
		return nil
	})
}

// inner returns the error of an included template. It keeps only its own message, because each
// template around it would repeat the message. The line becomes a part of the path to the error.
func (s *set) inner(err error) error {
	found := s.explain(err)
	if found.line > 0 {
		found.way = append([]string{fmt.Sprintf("in line %d", found.line)}, found.way...)
		found.line = 0
	}
	return found
}

// tpl evaluates a text. Other templates cannot use its definitions.
func (s *set) tpl(text string, data any) (string, error) {
	name, known := s.texts[text]
	if !known {
		name = textName(len(s.texts))
		trees, err := s.trees(name, text)
		if err != nil {
			return "", s.inner(err)
		}
		if len(trees) > 1 {
			return s.defining(name, text, data)
		}
		if err := s.parse(s.templates, name, text, -1); err != nil {
			return "", err
		}
		s.texts[text] = name
	}
	return s.include(name, data)
}

// defining evaluates a text that defines templates, in a copy of the set.
func (s *set) defining(name, text string, data any) (string, error) {
	original := s.templates
	defer func() { s.templates = original }()
	copied, err := original.Clone()
	if err != nil {
		return "", err
	}
	if err := s.parse(copied, name, text, -1); err != nil {
		return "", s.inner(err)
	}
	s.templates = copied
	return s.include(name, data)
}

var errTooLarge = errors.New("the output is larger than 64 MiB")
