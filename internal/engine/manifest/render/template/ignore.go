package template

import (
	"errors"
	"io/fs"
	"path"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/gitignore"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ReadIgnoreFile reads the optional [IgnoreFile] of a folder. isIgnored takes the path in the source of a file below
// that folder.
func ReadIgnoreFile(source fs.FS, folder string) (isIgnored func(name string) bool, _ error) {
	text, err := fs.ReadFile(source, path.Join(folder, IgnoreFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	var patterns []gitignore.Pattern
	for line := range strings.Lines(string(object.UTF8(text))) {
		line = strings.TrimRight(line, "\r\n")
		if !strings.HasPrefix(line, "#") && strings.TrimSpace(line) != "" {
			patterns = append(patterns, gitignore.ParsePattern(line, nil))
		}
	}

	matcher := gitignore.NewMatcher(patterns)
	return func(name string) bool {
		return matcher.Match(strings.Split(strings.TrimPrefix(name, folder+"/"), "/"), false)
	}, nil
}
