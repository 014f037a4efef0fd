package template

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/gobwas/glob"
)

// includeFiles makes the files of includedFiles readable. Its entries are files, folders with their
// subfolders, or patterns.
func (g *group) includeFiles() error {
	var problems []error
	for _, entry := range g.config.includedFiles {
		names, err := g.filesMatching(entry)
		if err != nil {
			problems = append(problems, g.configError("includedFiles", err))
		}
		for _, name := range names {
			g.readable[g.relativePath(name)] = name
		}
	}
	return errors.Join(problems...)
}

// filesMatching returns the files of the source for an entry of includedFiles, which is relative to the group's
// folder.
func (g *group) filesMatching(entry string) ([]string, error) {
	target := path.Join(g.folder, entry)
	if path.IsAbs(entry) || !fs.ValidPath(target) {
		return nil, fmt.Errorf("%q is outside the source. Use a source that contains both, and set path", entry)
	}

	// An existing file or folder wins, even if its name looks like a pattern.
	if info, err := fs.Stat(g.in.FS, target); err == nil {
		if info.IsDir() {
			return filesBelow(g.in.FS, target)
		}
		return []string{target}, nil
	}
	if !strings.ContainsAny(entry, "*?[{") {
		return nil, fmt.Errorf("%q does not exist", entry)
	}

	pattern, err := glob.Compile(target, '/')
	if err != nil {
		return nil, fmt.Errorf("%q is not a valid pattern: %w", entry, err)
	}
	names, err := filesBelow(g.in.FS, ".")
	if err != nil {
		return nil, err
	}
	names = slices.DeleteFunc(names, func(name string) bool { return !pattern.Match(name) })
	if len(names) == 0 {
		return nil, fmt.Errorf("no file matches %q", entry)
	}
	return names, nil
}
