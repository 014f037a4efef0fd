package kustomize

import (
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

// sourceFiles is the file system of a source for kustomize. The in-memory file system of kustomize
// would be a copy, and rejects names with characters such as "+".
type sourceFiles struct {
	// FileSystem is nil, and only completes the interface: a build calls nothing but ReadFile and CleanedAbs.
	filesys.FileSystem

	source fs.FS
	// fetched are files that take precedence over those of the source.
	fetched map[string][]byte
}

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

// CleanedAbs implements [filesys.FileSystem]. It returns the folder and the file of a path.
func (s sourceFiles) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	clean := filepath.Clean(name)
	info, err := fs.Stat(s.source, sourcePath(name))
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
