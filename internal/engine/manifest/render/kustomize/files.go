package kustomize

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// sourceRoot is the path under which kustomize finds the files of the source, and which its
// messages contain. No file of a source has this name.
const sourceRoot = "/component.source"

var errReadOnly = errors.New("the source is read-only")

// sourceFiles is the file system of a source for kustomize. The in-memory file system of kustomize
// would be a copy, and rejects names with characters such as "+".
type sourceFiles struct {
	source fs.FS
	// fetched are files that take precedence over those of the source.
	fetched map[string][]byte
}

var _ filesys.FileSystem = sourceFiles{}

// sourcePath turns a path of kustomize, which has backslashes on Windows, into one of the source. It returns
// an empty text for a path outside the source.
func sourcePath(name string) string {
	name = path.Clean(filepath.ToSlash(name))
	if name == sourceRoot {
		return "."
	}
	rest, ok := strings.CutPrefix(name, sourceRoot+"/")
	if !ok || !fs.ValidPath(rest) {
		return ""
	}
	return rest
}

func (s sourceFiles) stat(name string) (fs.FileInfo, error) {
	return fs.Stat(s.source, sourcePath(name))
}

// IsDir implements [filesys.FileSystem].
func (s sourceFiles) IsDir(name string) bool {
	info, err := s.stat(name)
	return err == nil && info.IsDir()
}

// Exists implements [filesys.FileSystem].
func (s sourceFiles) Exists(name string) bool {
	_, err := s.stat(name)
	return err == nil || s.isFetched(name)
}

func (s sourceFiles) isFetched(name string) bool { return s.fetched[sourcePath(name)] != nil }

// ReadFile implements [filesys.FileSystem]. It refuses YAML whose aliases would take too much memory. In a
// kustomization file, it makes all entries local paths, so that kustomize never runs git.
func (s sourceFiles) ReadFile(name string) ([]byte, error) {
	switch _, file, err := s.CleanedAbs(name); {
	case err != nil:
		return nil, err
	case file == "":
		// The path is a folder.
		return nil, fmt.Errorf("'%s' must resolve to a file", name)
	}

	name = sourcePath(name)
	text := s.fetched[name]
	err := error(nil)
	if text == nil {
		text, err = fs.ReadFile(s.source, name)
	}

	if err == nil && object.IsYAMLFile(name) {
		err = object.CheckAliases(text)
	}
	if err == nil && slices.Contains(konfig.RecognizedKustomizationFileNames(), path.Base(name)) {
		return localEntries(text), nil
	}
	return text, err
}

// ReadDir implements [filesys.FileSystem].
func (s sourceFiles) ReadDir(name string) ([]string, error) {
	entries, err := fs.ReadDir(s.source, sourcePath(name))
	names := make([]string, len(entries))
	for i, entry := range entries {
		names[i] = entry.Name()
	}
	return names, err
}

// CleanedAbs implements [filesys.FileSystem]. It returns the folder and the file of a path.
func (s sourceFiles) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	clean := filepath.Clean(name)
	info, err := s.stat(name)
	switch {
	case s.isFetched(name):
		// A downloaded file is not in the source, so the error of stat does not count.
		return filesys.ConfirmedDir(filepath.Dir(clean)), filepath.Base(clean), nil
	case err != nil:
		return "", "", fmt.Errorf("'%s' doesn't exist", name)
	}
	if info.IsDir() {
		return filesys.ConfirmedDir(clean), "", nil
	}
	return filesys.ConfirmedDir(filepath.Dir(clean)), filepath.Base(clean), nil
}

// Glob implements [filesys.FileSystem].
func (s sourceFiles) Glob(pattern string) ([]string, error) {
	found, err := fs.Glob(s.source, sourcePath(pattern))
	for i, name := range found {
		found[i] = path.Join(sourceRoot, name)
	}
	return found, err
}

// Walk implements [filesys.FileSystem].
func (s sourceFiles) Walk(name string, visit filepath.WalkFunc) error {
	return fs.WalkDir(s.source, sourcePath(name), func(name string, entry fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = entry.Info()
		}
		return visit(path.Join(sourceRoot, name), info, err)
	})
}

// Open implements [filesys.FileSystem]. Kustomize does not use it, because it reads whole files.
func (s sourceFiles) Open(string) (filesys.File, error) { return nil, errReadOnly }

// Create implements [filesys.FileSystem].
func (s sourceFiles) Create(string) (filesys.File, error) { return nil, errReadOnly }

// Mkdir implements [filesys.FileSystem].
func (s sourceFiles) Mkdir(string) error { return errReadOnly }

// MkdirAll implements [filesys.FileSystem].
func (s sourceFiles) MkdirAll(string) error { return errReadOnly }

// RemoveAll implements [filesys.FileSystem].
func (s sourceFiles) RemoveAll(string) error { return errReadOnly }

// WriteFile implements [filesys.FileSystem].
func (s sourceFiles) WriteFile(string, []byte) error { return errReadOnly }
