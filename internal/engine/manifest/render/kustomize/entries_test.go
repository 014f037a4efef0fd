package kustomize

import (
	"testing"
	"testing/fstest"
)

func TestIsRemote(t *testing.T) {
	remote := []string{
		"https://example.org/a.yaml", "HTTP://example.org", "git::https://example.org/x", "git@github.com:org/repo", "github.com/org/repo",
		"GitHub.com:org/repo", "ssh://git@example.org/x", "file:///etc/passwd", "org-1@example.org:a/b",
	}
	local := []string{"a.yaml", "../base", "github.com.yaml", "base/github.com/x", "https.yaml", "alice@example.org.yaml"}
	fsys := fstest.MapFS{"alice@example.org.yaml": {}}
	for _, entry := range remote {
		if !isRemote(fsys, entry, entry) {
			t.Errorf("%q is not taken for remote", entry)
		}
	}
	for _, entry := range local {
		if isRemote(fsys, entry, entry) {
			t.Errorf("%q is taken for remote", entry)
		}
	}
}
