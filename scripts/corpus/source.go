package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	chart "helm.sh/helm/v4/pkg/chart/v2"
	"sigs.k8s.io/yaml"
)

// source is a file or a folder of a public repository.
type source struct {
	Repository, Commit, Path string
	// Tag leads to a Commit whose hash is abbreviated. Servers give commits only by their whole hash.
	Tag string
	// To is the place in the corpus.
	To string
	// Only and Omit select files and folders below Path.
	Only, Omit []string
	// Dependencies are new versions for the dependencies in Chart.yaml. An empty one drops the dependency.
	Dependencies map[string]string
}

// fetchAll copies sources into the corpus. It fetches each commit once.
func fetchAll(ctx context.Context, server string, sources []source, corpus string, log io.Writer) error {
	commits := map[string][]source{}
	for _, s := range sources {
		name := s.Repository + " at " + s.Commit
		commits[name] = append(commits[name], s)
	}
	for i, name := range slices.Sorted(maps.Keys(commits)) {
		_, _ = fmt.Fprintf(log, "%d of %d: %s\n", i+1, len(commits), name)
		if err := fetchCommit(ctx, server, commits[name], corpus); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// fetchCommit copies the sources of one commit.
func fetchCommit(ctx context.Context, server string, sources []source, corpus string) error {
	clone, err := os.MkdirTemp("", "corpus")
	if err != nil {
		return err
	}
	defer os.RemoveAll(clone)
	first := sources[0]
	for _, arguments := range [][]string{
		{"init", "--quiet"},
		{"fetch", "--quiet", "--depth=1", "--", strings.TrimSuffix(server, "/") + "/" + first.Repository, cmp.Or(first.Tag, first.Commit)},
		{"-c", "core.autocrlf=false", "checkout", "--quiet", "--detach", first.Commit},
	} {
		if _, err := output(ctx, clone, "git", arguments...); err != nil {
			return err
		}
	}
	// A root follows only links that stay inside the clone.
	root, err := os.OpenRoot(clone)
	if err != nil {
		return err
	}
	defer root.Close()
	for _, s := range sources {
		for _, name := range s.selected() {
			if err := s.copy(root.FS(), name, corpus); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s source) selected() []string {
	if len(s.Only) == 0 {
		return []string{"."}
	}
	return s.Only
}

// copy copies a file or a folder below Path. Links become copies of their targets.
func (s source) copy(clone fs.FS, name, corpus string) error {
	if name == ".git" || slices.Contains(s.Omit, name) {
		return nil
	}
	from := path.Join(s.Path, name)
	info, err := fs.Stat(clone, from)
	if err != nil {
		return err
	}
	if !info.IsDir() {
		content, err := fs.ReadFile(clone, from)
		if err == nil && name == "Chart.yaml" && len(s.Dependencies) > 0 {
			content, err = s.withDependencies(content)
		}
		if err != nil {
			return err
		}
		return writeFile(filepath.Join(corpus, s.To, name), content)
	}
	children, err := fs.ReadDir(clone, from)
	if err != nil {
		return err
	}
	for _, child := range children {
		if _, err := fs.Stat(clone, path.Join(from, child.Name())); err != nil && child.Type() == fs.ModeSymlink {
			continue // the test data of some projects has broken links on purpose
		}
		if err := s.copy(clone, path.Join(name, child.Name()), corpus); err != nil {
			return err
		}
	}
	return nil
}

// withDependencies edits the content of a Chart.yaml.
func (s source) withDependencies(content []byte) ([]byte, error) {
	var metadata chart.Metadata
	if err := yaml.Unmarshal(content, &metadata); err != nil {
		return nil, fmt.Errorf("%s/Chart.yaml: %w", s.Path, err)
	}
	metadata.Dependencies = slices.DeleteFunc(metadata.Dependencies, func(d *chart.Dependency) bool {
		version, edited := s.Dependencies[d.Name]
		return edited && version == ""
	})
	for _, d := range metadata.Dependencies {
		d.Version = cmp.Or(s.Dependencies[d.Name], d.Version)
	}
	return yaml.Marshal(metadata)
}
