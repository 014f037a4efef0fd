package main

import (
	"archive/zip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// builds returns a folder with two builds, whose files are not executable, as on Windows.
func builds(t *testing.T) string {
	t.Helper()
	folder := t.TempDir()
	write(t, filepath.Join(folder, "linux_amd64", "terraform-provider-component_v0.0.1"), "for Linux")
	write(t, filepath.Join(folder, "windows_amd64", "terraform-provider-component_v0.0.1.exe"), "for Windows")
	return folder
}

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestLockFile(t *testing.T) {
	const (
		other = `# A comment.

provider "registry.terraform.io/hashicorp/aws" {
  version     = "6.0.0"
  constraints = "~> 6.0"
  hashes = [
    "h1:other",
  ]
}
`
		former = `provider "registry.terraform.io/kubewave/component" {
  version = "0.0.0"
  hashes = [
    "h1:former",
  ]
}
`
		// The hashes are from terraform providers lock.
		ours = `provider "registry.terraform.io/kubewave/component" {
  version = "0.0.1"
  hashes = [
    "h1:MCNCBTDlqwA9eNVSGMfIhRLJtpw0aEYYqjvjK32K4cw=",
    "h1:eockhld1FYzexOKMwN/1Z8Gr3p4wU4Z02hD1kSEKDVI=",
  ]
}
`
	)
	for name, c := range map[string]struct{ before, want string }{
		"a missing file is created":             {"", ours},
		"other providers stay":                  {other, other + "\n" + ours},
		"the hash of a former build is removed": {former + "\n" + other, ours + "\n" + other},
		"the same builds change nothing":        {other + "\n" + ours, other + "\n" + ours},
	} {
		t.Run(name, func(t *testing.T) {
			configuration := t.TempDir()
			lock := filepath.Join(configuration, ".terraform.lock.hcl")
			if c.before != "" {
				write(t, lock, c.before)
			}
			if err := pack(builds(t), "0.0.1", configuration); err != nil {
				t.Fatal(err)
			}
			got, err := os.ReadFile(lock)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, string(got)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestBrokenLockFileChangesNothing(t *testing.T) {
	configuration := t.TempDir()
	write(t, filepath.Join(configuration, ".terraform.lock.hcl"), "<<<<<<< HEAD\n")
	if err := pack(builds(t), "0.0.1", configuration); err == nil || !strings.Contains(err.Error(), ".terraform.lock.hcl:1") {
		t.Errorf("got %v, want an error that names the line", err)
	}
	if files, err := os.ReadDir(configuration); err != nil || len(files) != 1 {
		t.Errorf("got the files %v and the error %v, want only the lock file", files, err)
	}
}

func TestProgramIsExecutable(t *testing.T) {
	configuration := t.TempDir()
	if err := pack(builds(t), "0.0.1", configuration); err != nil {
		t.Fatal(err)
	}
	archive, err := zip.OpenReader(filepath.Join(configuration, "terraform.d", "plugins", address,
		"terraform-provider-component_0.0.1_linux_amd64.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	got := map[string]os.FileMode{}
	for _, file := range archive.File {
		got[file.Name] = file.Mode()
	}
	if diff := cmp.Diff(map[string]os.FileMode{"terraform-provider-component_v0.0.1": 0o755}, got); diff != "" {
		t.Error(diff)
	}
}
