// Package testcorpus finds the public data sets that some tests read. They are not in the repository:
// SOURCES.md lists where they come from.
//
// Without a data set, its tests are skipped, even in a strict run. They fail if a variable names a
// folder that does not exist, or if the folder lacks a file.
package testcorpus

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Fetched is the folder of the repository into which make corpus writes. Git and Go ignore it.
const Fetched = "bin/.data"

// dataSet is a folder in [Fetched], or else in shared/ beside the repository, unless its variable names another one.
type dataSet struct{ name, variable string }

var (
	corpus    = dataSet{"corpus", "COMPONENT_CORPUS"}
	large     = dataSet{"large", "COMPONENT_LARGE"}
	readiness = dataSet{"readiness", "COMPONENT_READINESS"}
	versions  = dataSet{"versions", "COMPONENT_VERSIONS"}
)

// Find returns the folder with public charts and kustomizations. The error is [fs.ErrNotExist] if there is none.
func Find() (string, error) { return corpus.find() }

// Folder returns what [Find] returns, or skips the test.
func Folder(t testing.TB) string {
	t.Helper()
	return corpus.need(t)
}

// Large returns the folder with the chart kube-prometheus-stack, or skips the test.
func Large(t testing.TB) string {
	t.Helper()
	return large.need(t)
}

// Readiness returns the folder with custom resources of known health, or skips the test.
func Readiness(t testing.TB) string {
	t.Helper()
	return readiness.need(t)
}

// FindVersions returns the folder with public charts in two versions. The error is [fs.ErrNotExist] if there is none.
func FindVersions() (string, error) { return versions.find() }

// Versions returns what [FindVersions] returns, or skips the test.
func Versions(t testing.TB) string {
	t.Helper()
	return versions.need(t)
}

// need returns the folder of a data set. Without it, the test is skipped, or fails if the variable names the folder.
func (d dataSet) need(t testing.TB) string {
	t.Helper()
	path, err := d.find()
	if errors.Is(err, fs.ErrNotExist) && os.Getenv(d.variable) == "" {
		t.Skipf("%s ../shared/%s: see internal/testcorpus/SOURCES.md", testneed.OutsideData, d.name)
	}
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// find returns the absolute path of a data set. The error is [fs.ErrNotExist] if the folder does not exist.
func (d dataSet) find() (string, error) {
	// Go's cache of test results ignores files outside the module, but notes the variables that a test reads. This one
	// differs in each run of scripts/test, so that no result outlasts a change of the data.
	_, _ = os.LookupEnv("COMPONENT_TEST_RUN")

	path := os.Getenv(d.variable)
	if path == "" {
		root, err := repository()
		if err != nil {
			return "", err
		}
		path = filepath.Join(root, Fetched, d.name)
		if _, err := os.Stat(path); err != nil {
			path = filepath.Join(root, "..", "shared", d.name)
		}
	}

	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("set %s to the folder of the data set %q: %w", d.variable, d.name, err)
	}
	return path, nil
}

// repository returns the root of the repository: the nearest folder with a go.mod.
func repository() (string, error) {
	folder, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for ; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
			return folder, nil
		}
	}
	return "", errors.New("no go.mod in the working directory and those above it")
}
