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
	files     map[string]*output
	groups    []*group
}

// Covers reports whether a path is inside one of the evaluated folders.
func (r *Result) Covers(name string) bool {
	return slices.ContainsFunc(r.groups, func(g *group) bool { return inside(name, g.folder) })
}

// output is one file of the result.
type output struct {
	name    string // the suffix of templates is stripped
	source  string // "" for a file that was made up
	content []byte
	// evaluated means that the content differs from the text in the source.
	evaluated bool
	ignored   bool
	number    int    // among the templates of its group
	text      string // of the template
	marks     []mark
	lines     []int // offsets of the lines of content, once they are asked for
}

// Source returns the name of the file from which an evaluated file was created.
func (r *Result) Source(name string) string {
	if out := r.files[name]; out != nil && out.source != "" {
		return out.source
	}
	return name
}

// Renamed returns the names of the sources of all files whose suffix was removed.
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

// addOutside adds the files of the source outside the evaluated folders.
func (r *Result) addOutside(in Input) error {
	names, err := filesBelow(in.FS, ".")
	if err != nil {
		return err
	}
	for _, name := range names {
		if r.Covers(name) && !inside(name, in.Foreign) {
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
