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
	maxSteps         = 2_000_000     // turns of loops and pieces of text in a file
	maxDepth         = 1000          // templates within templates
	maxOutput        = 64 << 20      // bytes of an evaluated file, and of any text
	maxWritten       = 4 * maxOutput // bytes of a file together with the outputs of its include and tpl calls
	maxTemplate      = 8 << 20       // bytes of a template: the parser is recursive
	maxItems         = 1_000_000
	maxPrintedValues = 5_000_000 // values at any depth of a map or list that is printed or encoded
)

// builtins contains the functions of text/template, for its parser. The parser only takes break and continue as
// keywords if no function has their name.
var builtins = func() map[string]any {
	names := "and call eq ge gt html index js le len lt ne not or print printf println slice urlquery"
	known := map[string]any{}
	for name := range strings.FieldsSeq(names) {
		known[name] = true
	}
	return known
}()

// templateSet contains the parsed templates of a group, which is one folder. Files are executed one at a time.
type templateSet struct {
	group     *group
	templates *template.Template
	functions template.FuncMap
	sources   []*output         // the files that are templates, in the order of their paths
	tplNames  map[string]string // names of the templates that tpl was given, by their text
	// currentFile is the index in sources of the file that is being parsed or executed. run is its execution.
	currentFile int
	run         *run
	// session generates the values of random functions; nil if only the errors are needed.
	session *generate.Session
}

// newSet returns a set with all functions, but without templates.
func newSet(g *group, session *generate.Session) *templateSet {
	s := &templateSet{group: g, tplNames: map[string]string{}, session: session}
	s.functions = allFunctions(g, s)

	// The parser does not know these functions, so only the calls that the [rewriter] inserts can reach them.
	hidden := template.FuncMap{
		enterFunction: func(_, _ int) (string, error) { return "", s.run.enterTemplate() },
		leaveFunction: func(_, _ int) string { s.run.depth--; return "" },
		atFunction:    func(file, line int) (string, error) { return "", s.run.countStep(file, line) },
		printFunction: func(file, line int, text string, value any) (any, error) {
			return s.run.preparePrint(file, line, text, value)
		},
		fieldFunction: optionalField,
	}
	if session != nil {
		// The session need not rewrite the arguments of tpl, because parseInto does that.
		helpers := session.Helpers(s.functions, func(text string) string { return text })
		hidden[helpersFunction] = func() any { return helpers }
	}

	s.templates = template.New("").Option("missingkey=error").Funcs(s.functions).Funcs(hidden)
	return s
}

// fileName and tplName return the names under which text/template knows a file or an argument of tpl. They are
// numbers, so that [templateSet.problemOf] can find them in a message. A path could contain any text.
func fileName(number int) string { return fmt.Sprintf("file#%d", number) }
func tplName(number int) string  { return fmt.Sprintf("tpl#%d", number) }

// addFile parses a file. Templates can include it by its path in the folder.
func (s *templateSet) addFile(out *output) error {
	number := len(s.sources)
	s.sources = append(s.sources, out)
	s.currentFile = number

	if err := s.parseInto(s.templates, fileName(number), out.templateText, number); err != nil {
		return err
	}
	_, err := s.templates.AddParseTree(s.group.relativePath(out.source), s.templates.Lookup(fileName(number)).Tree)
	return err
}

// parseInto parses a text, rewrites it and the templates that it defines, and adds them to a template's set. number
// is the index of the file in sources, or -1 for an argument of tpl.
func (s *templateSet) parseInto(to *template.Template, name, text string, number int) error {
	trees, err := s.parseTrees(name, text)
	if err != nil {
		return err
	}

	r := newRewriter(number, text)
	for defined, tree := range trees {
		if known := to.Lookup(defined); known != nil && parse.IsEmptyTree(tree.Root) {
			// In text/template, an empty definition does not replace an existing one. Check that here,
			// because a rewritten template is never empty.
			continue
		}

		r.rewriteTree(tree)
		if s.session != nil {
			// Route the calls of random functions through the session, which returns their stored values.
			s.sourceForSession(number, text).Rewrite(tree, defined == name)
		}
		if _, err := to.AddParseTree(defined, tree); err != nil {
			return err
		}
	}
	return nil
}

// sourceForSession describes a text for package generate, which rewrites its calls of random functions. number is -1
// for an argument of tpl, which has no file.
func (s *templateSet) sourceForSession(number int, text string) generate.Source {
	source := generate.Source{
		Text: text,
		Left: s.group.config.leftDelimiter,
		Open: newRewriter(number, "").newCall(helpersFunction, 0),
	}
	// newCall has added a file and a line as arguments, but this function takes none.
	source.Open.Args = source.Open.Args[:1]
	if number >= 0 {
		source.File = s.sources[number].source
	}
	return source
}

// parseTrees parses a text with the group's delimiters. It returns the text's own tree under name, and a tree for
// each template that the text defines.
func (s *templateSet) parseTrees(name, text string) (trees map[string]*parse.Tree, err error) {
	config := s.group.config
	left := config.leftDelimiter
	if left == "" {
		left = "{{"
	}

	if !strings.Contains(text, left) {
		// A text without actions needs no parser, so the limit for the size does not apply to it.
		wholeText := &parse.TextNode{NodeType: parse.NodeText, Text: []byte(text)}
		root := &parse.ListNode{NodeType: parse.NodeList, Nodes: []parse.Node{wholeText}}
		return map[string]*parse.Tree{name: {Name: name, ParseName: name, Root: root}}, nil
	}

	if len(text) > maxTemplate {
		return nil, fmt.Errorf("template: %s:1: the template is larger than %d MiB. If the file is not a template, add it to %s",
			name, maxTemplate>>20, IgnoreFile)
	}
	defer recoverAsError(&err)
	return parse.Parse(name, text, config.leftDelimiter, config.rightDelimiter, s.functions, builtins)
}

// recoverAsError turns a panic into an error.
func recoverAsError(err *error) {
	if reason := recover(); reason != nil {
		*err = fmt.Errorf("the template engine crashed: %v", reason)
	}
}

// execute evaluates the file with an index in sources, and stores the result in its [output].
func (s *templateSet) execute(number int) (err error) {
	out := s.sources[number]
	s.currentFile = number
	out.fileNumber = number
	if s.session != nil {
		s.session.Start()
	}

	defer recoverAsError(&err)
	err = s.templates.ExecuteTemplate(s.run, fileName(number), s.run.values)
	if errors.Is(err, errTooLarge) {
		// text/template returns an error of the writer without a line, so take that from the run.
		return &problem{line: s.run.currentLine(), cause: errTooLarge.Error()}
	}
	if err != nil {
		return err
	}

	// Even an empty content must not be nil, because that stands for a file that has failed.
	content := append([]byte{}, s.run.fileOutput.Bytes()...)
	out.content = content
	out.marks = s.run.marks
	out.evaluated = string(content) != out.templateText
	return nil
}

// include is the template function of that name. It evaluates a named template, and returns its output.
func (s *templateSet) include(name string, data any) (string, error) {
	if known := s.templates.Lookup(name); known == nil || known.Tree == nil {
		return "", fmt.Errorf("the template %q does not exist", name)
	}

	return s.run.captureOutput(func() error {
		if err := s.templates.ExecuteTemplate(s.run, name, data); err != nil {
			return s.nestedProblem(err)
		}
		return nil
	})
}

// nestedProblem shortens the error of a template that include or tpl has evaluated. Otherwise, each template around
// it would repeat the whole message.
func (s *templateSet) nestedProblem(err error) error {
	found := s.problemOf(err)
	if found.line > 0 {
		// The failed template is defined in the current file. The problem's own line is that of the outermost call,
		// so this one moves into the call path.
		found.callPath = append([]string{fmt.Sprintf("in line %d", found.line)}, found.callPath...)
		found.line = 0
	}
	return found
}

// tpl is the template function of that name. It evaluates a text as a template, and returns its output. A text
// without definitions is parsed only at its first use.
func (s *templateSet) tpl(text string, data any) (string, error) {
	name, known := s.tplNames[text]
	if !known {
		name = tplName(len(s.tplNames))
		trees, err := s.parseTrees(name, text)
		if err != nil {
			return "", s.nestedProblem(err)
		}
		if len(trees) > 1 {
			// The text defines templates, which must not replace those of the files.
			return s.tplWithDefinitions(name, text, data)
		}

		if err := s.parseInto(s.templates, name, text, -1); err != nil {
			return "", err
		}
		s.tplNames[text] = name
	}
	return s.include(name, data)
}

// tplWithDefinitions evaluates an argument of tpl in a copy of the set, so that its definitions end with the call.
func (s *templateSet) tplWithDefinitions(name, text string, data any) (string, error) {
	original := s.templates
	defer func() { s.templates = original }()

	copied, err := original.Clone()
	if err != nil {
		return "", err
	}
	if err := s.parseInto(copied, name, text, -1); err != nil {
		return "", s.nestedProblem(err)
	}

	s.templates = copied
	return s.include(name, data)
}

var errTooLarge = errors.New("the output is larger than 64 MiB")
