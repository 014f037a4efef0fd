package tree

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
)

// ManifestFiles returns the files of the folder that may contain manifests, in the order of their paths.
func (t Tree) ManifestFiles() ([]string, error) {
	return t.VisibleFiles(func(name string, entry fs.DirEntry) bool {
		// A file in the Terraform configuration counts whatever its name is. An irregular entry is one that the source
		// has refused, such as a link that leaves it. It may stand for a folder of manifests.
		return t.Inline || object.IsManifestFile(name) || entry.Type() == fs.ModeIrregular
	})
}

// VisibleFiles returns the selected files of the folder that are neither hidden nor ignored, in sorted order.
func (t Tree) VisibleFiles(selects func(name string, entry fs.DirEntry) bool) ([]string, error) {
	isIgnored, err := t.ignoredFiles()
	if err != nil {
		return nil, err
	}

	var names []string
	err = fs.WalkDir(t.FS, t.Root(), func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}

		hidden := strings.HasPrefix(entry.Name(), ".") && name != t.Root()
		switch {
		case name == t.File:
			// The user has named this single file, so none of the rules below applies.
			names = append(names, name)
		case hidden && entry.IsDir():
			return fs.SkipDir
		case !hidden && !entry.IsDir() && selects(name, entry) && !isIgnored(name):
			names = append(names, name)
		}
		return nil
	})
	slices.Sort(names)
	return names, err
}

// ignoredFiles returns a test for the files that .component-ignore lists.
func (t Tree) ignoredFiles() (func(file string) bool, error) {
	if t.Evaluated != nil {
		// The patterns are for the names of the templates, which may have lost a suffix since.
		return t.Evaluated.Ignored, nil
	}
	return template.ReadIgnoreFiles(t.FS, t.Root())
}

// Decode parses the manifests of a file. For an evaluated file, their lines are those of the
// template.
func (t Tree) Decode(file string, text []byte) ([]object.Manifest, error) {
	// Words such as no are quoted, so that they mean the same as in a kustomization.
	found, err := object.Decode(t.Origin(file), QuoteWords(object.UTF8(text)))
	return t.withTemplateLines(file, found, err)
}

// DecodeForKustomize is [Tree.Decode] with the rules of [object.DecodeForKustomize].
func (t Tree) DecodeForKustomize(file string, text []byte) ([]object.Manifest, error) {
	found, err := object.DecodeForKustomize(t.Origin(file), QuoteWords(object.UTF8(text)))
	return t.withTemplateLines(file, found, err)
}

// withTemplateLines gives the manifests and the problems of an evaluated file the lines of its template.
func (t Tree) withTemplateLines(file string, found []object.Manifest, err error) ([]object.Manifest, error) {
	if t.Evaluated == nil || !t.Evaluated.Evaluated(file) {
		// The file is as its author wrote it, so its lines are right.
		return found, err
	}

	for i := range found {
		found[i].Origin.Line = t.Evaluated.Line(file, found[i].Origin.Line)
	}
	problems := object.Problems(err)
	for i, problem := range problems {
		if known, ok := errors.AsType[*object.Error](problem); ok {
			problems[i] = t.Locate(known, file)
		}
	}
	return found, errors.Join(problems...)
}

// lineNumber matches the position in a message of the YAML parser.
var lineNumber = regexp.MustCompile(`\b(?:yaml: )?line (\d+)(: )?`)

// Locate returns the error with the line of the template instead of the evaluated file. It quotes
// the line of the template, because the evaluated one may contain a secret.
func (t Tree) Locate(problem *object.Error, file string) *object.Error {
	if t.Evaluated == nil || !t.Evaluated.Evaluated(file) {
		// The file is as its author wrote it, so its lines are right.
		return problem
	}

	where := problem.Origin
	message := problem.Err.Error()
	where.Line = t.Evaluated.Line(file, where.Line)
	match := lineNumber.FindStringSubmatchIndex(message)
	if match == nil {
		return &object.Error{ID: problem.ID, Origin: where, Err: problem.Err}
	}

	// The parser's message has a line of its own. It moves from the message into the origin.
	rendered, _ := strconv.Atoi(message[match[2]:match[3]])
	where.Line = t.Evaluated.Line(file, rendered)
	message = message[:match[0]] + message[match[1]:]
	if text := t.Evaluated.Text(file, where.Line); text != "" {
		message += fmt.Sprintf(" (in the text that is rendered from %q)", spec.Shorten(text))
	}
	return &object.Error{ID: problem.ID, Origin: where, Err: errors.New(message)}
}
