package migrate

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A module is a folder with Terraform files.
type module struct {
	folder string
	files  []*file
	// json and tests are files that can mention releases, and that are never changed.
	json, tests []rawFile
	// declarations are the places at which other files, such as those of tests and Terragrunt, name the Helm provider.
	declarations []hcl.Range
	// callers are the module blocks that call this module by a local path.
	callers []block
	// jsonCalls are the places at which JSON files call the module.
	jsonCalls []hcl.Range
	// called has the module of each call whose source is in the directory.
	called map[*hclsyntax.Block]*module
	// sitesByRelease is nil until the first call of [module.sitesAbout].
	sitesByRelease map[string][]site
}

// A rawFile is not parsed, but only searched for words.
type rawFile struct{ path, text string }

// find returns the position of the first line that contains a text, and whether there is one.
func (raw rawFile) find(text string) (hcl.Range, bool) {
	before, _, found := strings.Cut(raw.text, text)
	return hcl.Range{Filename: raw.path, Start: hcl.Pos{Line: 1 + strings.Count(before, "\n")}}, found
}

// A block is a block at the top of a file.
type block struct {
	*hclsyntax.Block
	file   *file
	module *module
}

func (b block) label() string { return strings.Join(b.Labels, ".") }

// load reads all modules below root, in the order of their folders. It reports all invalid files together.
func load(root string) ([]*module, error) {
	if info, err := os.Stat(root); err != nil {
		return nil, err
	} else if !info.IsDir() {
		return nil, fmt.Errorf("%s is a file: name the directory of the module", root)
	}

	byFolder := map[string]*module{}
	var invalid []error
	err := fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		hidden := name != "." && strings.HasPrefix(filepath.Base(name), ".")
		switch {
		case hidden && entry.IsDir():
			return fs.SkipDir // such as .terraform, with the modules of others
		case err != nil || hidden || entry.IsDir():
			// Terraform ignores hidden files, too. Without an error, the walk continues.
			return err
		}

		path := filepath.Join(root, name)
		folder := filepath.Dir(path)
		if byFolder[folder] == nil {
			byFolder[folder] = &module{folder: folder}
		}
		invalid = append(invalid, byFolder[folder].read(path)) // errors.Join drops each nil.
		return nil
	})
	err = errors.Join(append(invalid, err)...)
	if err != nil {
		return nil, err
	}

	// A folder with only other files, such as a chart, is no module.
	maps.DeleteFunc(byFolder, func(_ string, m *module) bool {
		return len(m.files)+len(m.json)+len(m.tests)+len(m.declarations) == 0
	})
	if len(byFolder) == 0 {
		return nil, fmt.Errorf("%s contains no Terraform files: name the directory of a module, or one above it", root)
	}

	modules := slices.SortedFunc(maps.Values(byFolder), func(a, b *module) int {
		return strings.Compare(a.folder, b.folder)
	})
	linkCalls(modules)
	return modules, nil
}

// helmDeclaration matches a block that configures or mocks the Helm provider, also inside a text, and its requirement.
var helmDeclaration = regexp.MustCompile(`provider\s+(\\?"helm\\?"|helm\s*\{)|hashicorp/helm\b|(?s:provider"\s*:.*"helm"\s*:)`)

// read adds a file to the module if Terraform or OpenTofu would read it, or if it can generate such a file.
func (m *module) read(path string) error {
	has := func(suffixes ...string) bool {
		return slices.ContainsFunc(suffixes, func(suffix string) bool { return strings.HasSuffix(path, suffix) })
	}
	isJSON := has(".tf.json", ".tofu.json")
	isTest := has(".tftest.hcl", ".tofutest.hcl", ".tftest.json", ".tofutest.json")
	isCode := has(".tf", ".tofu")
	// Tests can mock the provider, and terragrunt.hcl can generate its block. A lock file only records its version.
	canDeclare := isTest || (has(".hcl") && !has(".lock.hcl"))
	if !isJSON && !isCode && !canDeclare {
		return nil
	}

	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}

	if canDeclare && helmDeclaration.Match(content) {
		at, _ := rawFile{path, string(content)}.find(string(helmDeclaration.Find(content)))
		m.declarations = append(m.declarations, at)
	}

	switch {
	case isJSON:
		m.json = append(m.json, rawFile{path, string(content)})
	case isTest:
		m.tests = append(m.tests, rawFile{path, string(content)})
	case isCode:
		f, err := parse(path, string(content))
		if err != nil {
			return err
		}
		m.files = append(m.files, f)
	}
	return nil
}

// linkCalls tells each module which blocks call it by a local path, and which modules it calls so.
func linkCalls(modules []*module) {
	// With absolute paths, a source such as ../repo/app matches, although it leaves the directory and enters it again.
	absolute := func(path string) string {
		if full, err := filepath.Abs(path); err == nil {
			return full
		}
		return path
	}
	byFolder := map[string]*module{}
	for _, m := range modules {
		byFolder[absolute(m.folder)] = m
	}

	// calledModule returns nil for a source that is not in the directory, such as one in a registry or in Git.
	calledModule := func(caller *module, source string) *module {
		source = strings.ReplaceAll(source, `\`, "/")
		if !strings.HasPrefix(source, "./") && !strings.HasPrefix(source, "../") {
			return nil
		}
		return byFolder[absolute(filepath.Join(caller.folder, source))]
	}

	for _, m := range modules {
		m.called = map[*hclsyntax.Block]*module{}
		for _, call := range m.blocks("module") {
			source, _ := constantText(argument(call.Body, "source"))
			if called := calledModule(m, source); called != nil {
				called.callers = append(called.callers, call)
				m.called[call.Block] = called
			}
		}

		for _, raw := range m.json {
			for _, source := range sourceInJSON.FindAllStringSubmatch(raw.text, -1) {
				if called := calledModule(m, source[1]); called != nil {
					at, _ := raw.find(source[0])
					called.jsonCalls = append(called.jsonCalls, at)
				}
			}
		}
	}
}

var sourceInJSON = regexp.MustCompile(`"source"\s*:\s*"([^"]*)"`)

// blocks returns the blocks of a type whose labels begin with the given ones.
func (m *module) blocks(kind string, labels ...string) []block {
	var found []block
	for _, f := range m.files {
		for _, b := range f.body.Blocks {
			if b.Type == kind && len(b.Labels) >= len(labels) && slices.Equal(b.Labels[:len(labels)], labels) {
				found = append(found, block{b, f, m})
			}
		}
	}
	return found
}

// mayDeploy reports whether the module can have resources, of its own or in other modules.
func (m *module) mayDeploy() bool {
	return len(m.blocks("resource"))+len(m.blocks("module"))+len(m.json) > 0
}

// rawFileNotes names the files that mention releases or their provider, but are not rewritten.
func (m *module) rawFileNotes() []Note {
	r := report{subject: releaseType}
	for _, raw := range m.json {
		if at, found := raw.find(releaseType); found {
			r.note(at, "JSON files are not converted. Change this one by hand.")
		}
	}
	for _, raw := range m.tests {
		if at, found := raw.find(releaseType); found {
			r.note(at, "Tests are not converted. If this release is now a component, change the test by hand.")
		}
	}

	r.subject = "provider"
	for _, at := range m.declarations {
		r.note(at, "This file mocks, configures or requires the Helm provider, and is not converted. "+
			"Do the same for component, or it can reach another cluster. "+
			"Each module, also a generated one, needs %s in its one required_providers block.", providerSource)
	}
	return r.notes
}
