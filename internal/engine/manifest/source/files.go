package source

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// Files are files in the configuration: their contents by name.
type Files map[string]string

// Load returns the files, if their names and sizes are valid. A name is a relative path with
// slashes, on every operating system.
func (f Files) Load(context.Context) (*Artifact, error) {
	names := slices.Sorted(maps.Keys(f))
	if problems := checkNames(names); len(problems) > 0 {
		return nil, errors.Join(problems...)
	}
	if len(f) == 0 {
		return nil, errors.New("files is empty. Add at least one file")
	}
	if len(f) > maxFiles {
		return nil, tooMany("files", maxFiles)
	}

	contents := make(map[string][]byte, len(f))
	size := 0
	for _, name := range names {
		size += len(f[name])
		if size > maxBytes {
			return nil, tooLarge("files", maxBytes)
		}
		contents[name] = []byte(f[name])
	}

	return &Artifact{
		FS:     newTree(contents),
		Inline: true,
		Local:  true,
		URL:    "files",
		Digest: digestOfFiles(contents),
	}, nil
}

// checkNames returns an error for every name that is not a valid path, or that differs from another
// one only by case.
func checkNames(names []string) []error {
	var problems []error
	for _, problem := range NameProblems(names) {
		problems = append(problems, problem)
	}
	return problems
}

// NameProblem is a problem with the name of a file.
type NameProblem struct{ Name, Text string }

// Error returns the problem, with the name of the file as in the configuration.
func (p *NameProblem) Error() string { return fmt.Sprintf("files[%q]: %s", p.Name, p.Text) }

// NameProblems returns the problems of sorted file names. A name is a problem if it is not a path inside a folder.
// It must also differ from all other files and folders by more than case, as macOS and Windows demand.
func NameProblems(names []string) []*NameProblem {
	var problems []*NameProblem
	refuse := func(name, format string, args ...any) {
		problems = append(problems, &NameProblem{Name: name, Text: fmt.Sprintf(format, args...)})
	}

	// folders has one of the files in each folder, by the folder's path in lower case.
	folders := map[string]string{}
	for _, name := range names {
		if problem := checkName(name); problem != "" {
			refuse(name, "%s", problem)
			continue
		}
		for folder := path.Dir(name); folder != "."; folder = path.Dir(folder) {
			folders[strings.ToLower(folder)] = name
		}
	}

	seen := map[string]string{}
	for _, name := range names {
		key := strings.ToLower(name)
		if other, ok := seen[key]; ok {
			refuse(name, "the name differs from %q only by case. Rename one of them", other)
		}
		seen[key] = name
		if inside, ok := folders[key]; ok {
			refuse(name, "the name is also the folder of %q. Rename one of them", inside)
		}
	}
	return problems
}

// checkName says why a name is no plain relative path. The result is empty for a valid name. The specific cases
// come first, because their advice is better than that for any invalid path.
func checkName(name string) string {
	switch {
	case name == "":
		return "the name is empty"
	case strings.Contains(name, `\`):
		return `the name contains a backslash. Separate folders with "/"`
	case strings.HasPrefix(name, "/"), len(name) > 1 && name[1] == ':':
		// The colon is that of a drive on Windows, as in "C:".
		return "the name is an absolute path. Use a relative path"
	case slices.Contains(strings.Split(name, "/"), ".."):
		return `the name contains "..", but files cannot be outside the source`
	case !fs.ValidPath(name) || name == ".":
		return fmt.Sprintf("the name is not a plain path. Write it as %q", path.Clean(name))
	case strings.ContainsFunc(name, func(r rune) bool { return r < ' ' || r == 0x7f }):
		return "the name contains control characters"
	}
	return ""
}
