package template

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"text/template"

	"github.com/gobwas/glob"
)

// fileFunctions returns functions that read files of the source without evaluating them. Paths are
// relative to the folder. The functions only find files in the folder, and included files.
func fileFunctions(g *group) template.FuncMap {
	return template.FuncMap{
		"listFiles": func(pattern string) ([]string, error) {
			compiled, err := glob.Compile(pattern, '/')
			if err != nil {
				return nil, fmt.Errorf("%q is not a valid pattern: %w", pattern, err)
			}
			names := slices.Sorted(maps.Keys(g.readable))
			return slices.DeleteFunc(names, func(name string) bool { return !compiled.Match(name) }), nil
		},
		"existsFile": func(name string) bool { return g.readable[path.Clean(name)] != "" },
		"readFile": func(name string) (string, error) {
			source, ok := g.readable[path.Clean(name)]
			if !ok {
				return "", fmt.Errorf("the file %q does not exist in the folder. To read files outside the folder, add them to includedFiles in %s",
					name, ConfigFile)
			}
			content, err := fs.ReadFile(g.in.FS, source)
			return string(content), err
		},
	}
}
