package template

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/gitignore"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// group is a folder whose files are one set of templates.
type group struct {
	in     Input
	folder string
	config config
	values map[string]any
	ignore gitignore.Matcher
	files  []string // paths in FS, sorted
	// readable contains all files that templates can read, by their paths relative to the folder.
	readable map[string]string
	included bool
}

// gatherer collects the rendered folder and the included kustomizations, each once.
type gatherer struct {
	in     Input
	groups []*group
	notes  []string
}

func gather(in Input) ([]*group, []string, error) {
	g := &gatherer{in: in}
	err := g.include(in.Path, in.Values, nil)
	return g.groups, g.notes, err
}

// Needs returns the files that an evaluation can read: those of the folder, and those that its
// settings include.
func Needs(in Input) ([]string, error) {
	groups, _, err := gather(in)
	var names []string
	for _, g := range groups {
		names = slices.AppendSeq(names, maps.Values(g.readable))
	}
	return names, err
}

// include adds a folder. chain contains the folders that lead to it.
func (g *gatherer) include(folder string, values map[string]any, chain []string) error {
	config, err := readConfig(g.in, folder)
	if err != nil {
		return err
	}
	added := &group{in: g.in, folder: folder, config: config, values: merge(config.values, values), included: len(chain) > 0}
	if known, err := g.known(added); known || err != nil {
		return err
	}
	if err := added.list(); err != nil {
		return err
	}
	g.groups = append(g.groups, added)
	g.notes = append(g.notes, added.withoutEffect()...)
	problems := object.Problems(added.includeFiles())
	chain = append(slices.Clone(chain), folder)
	for _, entry := range config.includedKustomizations {
		target, err := added.target(entry, chain)
		if err == nil {
			err = g.include(target, added.values, chain)
		}
		problems = append(problems, object.Problems(err)...)
	}
	return errors.Join(problems...)
}

// known reports whether a folder was added before. It returns an error if one of two folders
// contains the other, because the files of the inner one would be evaluated twice.
func (g *gatherer) known(added *group) (bool, error) {
	for _, other := range g.groups {
		switch {
		case other.folder == added.folder && reflect.DeepEqual(other.values, added.values):
			return true, nil
		case other.folder == added.folder:
			return false, added.refuse("the kustomization is included twice with different values")
		case inside(added.folder, other.folder):
			return false, added.refuse(fmt.Sprintf("the folder is inside %q, whose files are also evaluated. Include only one of them", other.folder))
		case inside(other.folder, added.folder):
			return false, added.refuse(fmt.Sprintf("the folder contains %q, whose files are also evaluated. Include only one of them", other.folder))
		}
	}
	return false, nil
}

// inside reports whether a path is a folder, or inside it.
func inside(name, folder string) bool {
	return name == folder || folder == "." || strings.HasPrefix(name, folder+"/")
}

func (g *group) refuse(text string) error {
	return fmt.Errorf("included kustomization %q: %s", g.folder, text)
}

// target returns the folder for an entry of includedKustomizations.
func (g *group) target(entry string, chain []string) (string, error) {
	target := path.Join(g.folder, entry)
	info, err := fs.Stat(g.in.FS, target)
	at := slices.Index(chain, target)
	switch {
	case path.IsAbs(entry) || !fs.ValidPath(target):
		err = fmt.Errorf("%q is outside the source. Use a source that contains both, and set path", entry)
	case at >= 0 && target != g.folder:
		err = fmt.Errorf("%q includes itself: %s", target, strings.Join(append(slices.Clone(chain[at:]), target), " → "))
	case inside(target, g.folder):
		err = fmt.Errorf("%q is inside the folder, whose files are always evaluated. Remove it from the list", entry)
	case err != nil:
		err = fmt.Errorf("%q does not exist", entry)
	case !info.IsDir():
		err = fmt.Errorf("%q is a file, not the folder of a kustomization", entry)
	}
	if err == nil {
		return target, nil
	}
	return "", g.configError("includedKustomizations", err)
}

func (g *group) configError(field string, err error) error {
	return &object.Error{Origin: g.in.Origin(path.Join(g.folder, ConfigFile)), Err: fmt.Errorf("%s: %w", field, err)}
}

// list finds the files of the folder, and which of them to ignore.
func (g *group) list() error {
	g.readable = map[string]string{}
	names, err := filesBelow(g.in.FS, g.folder)
	if err != nil {
		return err
	}
	g.files = slices.DeleteFunc(names, func(name string) bool { return inside(name, g.in.Foreign) })
	for _, name := range g.files {
		g.readable[g.relative(name)] = name
	}
	text, err := fs.ReadFile(g.in.FS, path.Join(g.folder, IgnoreFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	var patterns []gitignore.Pattern
	for line := range strings.Lines(string(object.UTF8(text))) {
		line = strings.TrimRight(line, "\r\n")
		if !strings.HasPrefix(line, "#") && strings.TrimSpace(line) != "" {
			patterns = append(patterns, gitignore.ParsePattern(line, nil))
		}
	}
	g.ignore = gitignore.NewMatcher(patterns)
	return nil
}

func filesBelow(source fs.FS, folder string) ([]string, error) {
	var names []string
	err := fs.WalkDir(source, folder, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			names = append(names, name)
		}
		return err
	})
	slices.Sort(names)
	return names, err
}

// relative returns the path of a file in the form that templates use.
func (g *group) relative(name string) string {
	if g.folder == "." {
		return name
	}
	if rest, ok := strings.CutPrefix(name, g.folder+"/"); ok {
		return rest
	}
	parts := strings.Split(g.folder, "/")
	common := 0
	for common < len(parts) && strings.HasPrefix(name, strings.Join(parts[:common+1], "/")+"/") {
		common++
	}
	rest := strings.Split(name, "/")[common:]
	return strings.Repeat("../", len(parts)-common) + strings.Join(rest, "/")
}

func (g *group) isIgnored(name string) bool {
	return g.ignore.Match(strings.Split(g.relative(name), "/"), false)
}

// isSetting reports whether a file contains settings for templates.
func isSetting(name string) bool {
	return path.Base(name) == ConfigFile || path.Base(name) == IgnoreFile
}

// withoutEffect returns notes about settings in subfolders.
func (g *group) withoutEffect() []string {
	var notes []string
	for _, name := range g.files {
		if isSetting(name) && path.Dir(name) != g.folder {
			notes = append(notes, fmt.Sprintf("%s has no effect. Settings for templates only apply in the rendered folder and in folders that it includes.",
				g.in.Origin(name).File))
		}
	}
	return notes
}
