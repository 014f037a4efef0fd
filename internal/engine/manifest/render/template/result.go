package template

import (
	"bytes"
	"io/fs"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Result is a source with evaluated templates.
type Result struct {
	// FS contains the evaluated folder and the included kustomizations, at their paths in the
	// source. It has all other files as they are.
	FS fs.FS
	// Notes are sentences for the user.
	Notes []string
	// Generated are the values of [Input.Generated], and those that are new.
	Generated component.Generated
	// files are by their paths in FS.
	files  map[string]*output
	groups []*group
}

// Covers reports whether a path is inside one of the evaluated folders.
func (r *Result) Covers(name string) bool {
	return slices.ContainsFunc(r.groups, func(g *group) bool { return isInside(name, g.folder) })
}

// output is one file of the result.
type output struct {
	name    string // the path in the result, without the templateSuffix
	source  string // the path in the source; "" for a default kustomization.yaml
	content []byte // nil for a template that has failed, or was not executed
	// evaluated means that the content differs from the text in the source.
	evaluated bool
	// ignored means that [IgnoreFile] matches the file.
	ignored      bool
	fileNumber   int // the index among the templates of its folder
	templateText string
	marks        []lineMark
	lineOffsets  []int // offsets of the lines of content, once they are asked for
}

// Source returns the name of the file from which an evaluated file was created. For an unknown file, or one that the
// source lacks, it returns the given name.
func (r *Result) Source(name string) string {
	if out := r.files[name]; out != nil && out.source != "" {
		return out.source
	}
	return name
}

// Renamed returns the files that have lost their templateSuffix: the path in the source, by the path in the result.
func (r *Result) Renamed() map[string]string {
	renamed := map[string]string{}
	for name, out := range r.files {
		if out.source != "" && out.source != name {
			renamed[name] = out.source
		}
	}
	return renamed
}

// Evaluated reports whether a file differs from its source. If so, use [Result.Line] to find the
// lines of the template.
func (r *Result) Evaluated(name string) bool {
	out := r.files[name]
	return out != nil && out.evaluated
}

// Ignored reports whether IgnoreFile matches a file.
func (r *Result) Ignored(name string) bool {
	out := r.files[name]
	return out != nil && out.ignored
}

// Equal reports whether two evaluations have the same files.
func (r *Result) Equal(other *Result) bool {
	if len(r.files) != len(other.files) {
		return false
	}
	for name, out := range r.files {
		if again := other.files[name]; again == nil || !bytes.Equal(out.content, again.content) {
			return false
		}
	}
	return true
}

// addOutside adds the files of the source that no group has handled, unchanged, because a kustomization may name
// them.
func (r *Result) addOutside(in Input) error {
	names, err := filesBelow(in.FS, ".")
	if err != nil {
		return err
	}

	for _, name := range names {
		// Groups skip the folder of remote bases, even if it lies inside their own.
		if r.Covers(name) && !isInside(name, in.RemoteBases) {
			continue
		}
		content, err := fs.ReadFile(in.FS, name)
		if err != nil {
			return err
		}
		r.files[name] = &output{name: name, source: name, content: content}
	}
	return nil
}
