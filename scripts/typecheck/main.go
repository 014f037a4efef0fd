// Command typecheck finds code that does not compile for other platforms, without compiling it:
//
//	typecheck -platforms windows/amd64,darwin/arm64 PACKAGE…
//
// It checks the packages, their tests, and everything that they import. Outside the main module, it
// ignores the bodies of functions. That takes seconds, whereas a first build for a platform takes minutes.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

func main() {
	platforms := flag.String("platforms", "", "comma-separated `list` of platforms, such as windows/amd64")
	flag.Parse()
	if *platforms == "" || flag.NArg() == 0 {
		fmt.Fprintln(os.Stderr, "usage: typecheck -platforms OS/ARCH,… PACKAGE…")
		os.Exit(2)
	}
	c := newChecker(".")
	status := 0
	for platform := range strings.SplitSeq(*platforms, ",") {
		if err := c.check(platform, flag.Args()); err != nil {
			fmt.Fprintf(os.Stderr, "typecheck: %s:\n%v\n", platform, err)
			status = 1
			continue
		}
		fmt.Printf("typecheck: %s: no problems\n", platform)
	}
	os.Exit(status)
}

// listed is a package as go list describes it.
type listed struct {
	ImportPath string
	Name       string
	Dir        string
	GoFiles    []string
	// ImportMap resolves the imports that the standard library vendors, and those that tests extend.
	ImportMap map[string]string
	Module    struct{ Main bool }
}

// checker checks the module in a folder. It parses each file only once for all platforms.
type checker struct {
	dir       string
	positions *token.FileSet
	files     map[string]*ast.File
}

func newChecker(dir string) *checker {
	return &checker{dir: dir, positions: token.NewFileSet(), files: map[string]*ast.File{}}
}

// check returns all errors that the packages have on a platform.
func (c *checker) check(platform string, patterns []string) error {
	system, architecture, _ := strings.Cut(platform, "/")
	sizes := types.SizesFor("gc", architecture)
	if sizes == nil {
		return fmt.Errorf("unknown architecture %q", architecture)
	}
	packages, err := c.list(system, architecture, patterns)
	if err != nil {
		return err
	}
	var problems []error
	checked := map[string]*types.Package{"unsafe": types.Unsafe}
	for _, p := range packages {
		// Go generates the main package of a test.
		if checked[p.ImportPath] != nil || p.Name == "main" && strings.HasSuffix(p.ImportPath, ".test") {
			continue
		}
		files, err := c.parse(p)
		if err != nil {
			return err
		}
		config := types.Config{
			IgnoreFuncBodies: !p.Module.Main,
			Importer:         importer{checked: checked, vendored: p.ImportMap},
			Sizes:            sizes,
			Error:            func(err error) { problems = append(problems, err) },
		}
		checked[p.ImportPath], _ = config.Check(p.ImportPath, c.positions, files, nil) // Error has received all errors
	}
	return errors.Join(problems...)
}

// list returns the packages and their dependencies. Each package follows those that it imports.
func (c *checker) list(system, architecture string, patterns []string) ([]listed, error) {
	command := exec.Command("go", append([]string{"list", "-deps", "-test", "-json=ImportPath,Name,Dir,GoFiles,ImportMap,Module"}, patterns...)...)
	command.Dir = c.dir
	command.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+architecture, "CGO_ENABLED=0")
	var messages bytes.Buffer
	command.Stderr = &messages
	output, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w\n%s", err, &messages)
	}
	var packages []listed
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var p listed
		if err := decoder.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		packages = append(packages, p)
	}
	if len(packages) == 0 {
		return nil, fmt.Errorf("no package matches %s", strings.Join(patterns, " "))
	}
	return packages, nil
}

// parse returns the files of a package. To save memory, functions of dependencies are emptied.
func (c *checker) parse(p listed) ([]*ast.File, error) {
	var files []*ast.File
	for _, name := range p.GoFiles {
		path := filepath.Join(p.Dir, name)
		if c.files[path] == nil {
			file, err := parser.ParseFile(c.positions, path, nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			for _, declaration := range file.Decls {
				if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil && !p.Module.Main {
					function.Body.List = nil
				}
			}
			c.files[path] = file
		}
		files = append(files, c.files[path])
	}
	return files, nil
}

// importer finds the imports of one package among the packages that have been checked.
type importer struct {
	checked  map[string]*types.Package
	vendored map[string]string
}

func (i importer) Import(path string) (*types.Package, error) {
	if actual, ok := i.vendored[path]; ok {
		path = actual
	}
	if p := i.checked[path]; p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("go list did not report %s", path)
}
