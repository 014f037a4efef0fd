package migrate

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/rogpeppe/go-internal/diff"
)

// A Change is the new content of a file.
type Change struct {
	// Name is the path below the directory, with slashes.
	Name          string
	Before, After string
	// target is the file to write. Unlike Name, it contains no symbolic links.
	target string
}

// changesOf returns the files that differ after their edits. Several modules can link to one file, so it
// checks that they all need the same content.
func changesOf(root string, modules []*module) ([]Change, error) {
	realRoot, err := realPath(root)
	if err != nil {
		return nil, err
	}

	var changes []Change
	contents := map[string]string{} // by the path without symbolic links
	for _, m := range modules {
		for _, f := range m.files {
			target, err := realPath(f.path)
			if err != nil {
				return nil, err
			}

			content := f.content()
			if content == f.original && !m.mayDeploy() {
				// A folder without resources and module calls, such as common/, may hold a file to which modules link.
				// That it needs no change in the file must not count as a conflict with a module that needs one.
				continue
			}

			name, err := filepath.Rel(realRoot, target)
			earlier, seen := contents[target]
			contents[target] = content
			// Unchanged files are skipped before the last case, because those may link to any place.
			switch {
			case seen && earlier != content:
				return nil, fmt.Errorf("several modules link to %s, and need different changes in it: replace the links by copies", target)
			case seen || content == f.original:
				continue
			case err != nil || !filepath.IsLocal(name):
				return nil, fmt.Errorf("%s links to %s, outside the directory: name a directory that contains both", f.path, target)
			}

			if _, err := parse(f.path, content); err != nil {
				return nil, fmt.Errorf("the conversion has a bug, please report it: its result would be %w", err)
			}
			changes = append(changes, Change{
				Name:   filepath.ToSlash(name),
				Before: f.original,
				After:  content,
				target: target,
			})
		}
	}
	return changes, nil
}

// realPath returns an absolute path without symbolic links.
func realPath(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// Diff returns the change in the unified format, for patch -p1 in the directory.
func (c Change) Diff() []byte {
	// Unlike difflib, this package stays fast if many blocks have equal lines.
	return diff.Diff("a/"+c.Name, []byte(c.Before), "b/"+c.Name, []byte(c.After))
}

// Write writes all changes. It prepares every file before it replaces the first one, so that a full disk
// or a missing permission leaves no module half converted.
func (r *Result) Write() error {
	var prepared []string
	defer func() {
		for _, name := range prepared {
			_ = os.Remove(name) // After a rename, the file no longer exists.
		}
	}()

	// Write each new content into a temporary file beside its target, with the same permissions.
	for _, c := range r.Changes {
		info, err := os.Stat(c.target)
		if err != nil {
			return err
		}
		temporary, err := os.CreateTemp(filepath.Dir(c.target), ".component-migrate-*")
		if err == nil {
			prepared = append(prepared, temporary.Name())
			_, err = temporary.WriteString(c.After)
			err = errors.Join(err, temporary.Chmod(info.Mode().Perm()), temporary.Close())
		}
		if err != nil {
			return fmt.Errorf("cannot write %s, so no file was changed: %w", c.Name, err)
		}
	}

	for i, c := range r.Changes {
		if err := os.Rename(prepared[i], c.target); err != nil {
			return fmt.Errorf("cannot replace %s, after %d other files were changed: %w", c.Name, i, err)
		}
	}
	return nil
}
