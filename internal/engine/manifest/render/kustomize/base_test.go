package kustomize

import (
	"fmt"
	"testing"
)

func TestURLsOfBases(t *testing.T) {
	// The repository, the folder, the ref, and whether it may be a file; empty for no base.
	for entry, want := range map[string]string{
		"github.com/org/repo":                                 `https://github.com/org/repo . "" false`,
		"github.com/org/repo/a/b?ref=v1":                      `https://github.com/org/repo a/b "v1" false`,
		"https://github.com/org/repo/a?ref=v1&version=v2":     `https://github.com/org/repo a "v1" true`,
		"https://github.com/org/repo//notCloned/":             `https://github.com/org/repo notCloned "" false`,
		"git@github.com:org/repo.git/a?ref=v1":                `git@github.com:org/repo.git a "v1" false`,
		"ssh://git@github.com/org/repo//a":                    `git@github.com:org/repo a "" false`,
		"ssh://github.com/org/repo":                           `git@github.com:org/repo . "" false`,
		"git@example.org:group/sub/repo//a?version=v2":        `git@example.org:group/sub/repo a "v2" false`,
		"ssh://git@example.org:2222/org/repo.git":             `ssh://git@example.org:2222/org/repo.git . "" false`,
		"git::https://example.org/org/repo/a":                 `https://example.org/org/repo a "" false`,
		"https://me@dev.azure.com/org/project/_git/repo/a":    `https://me@dev.azure.com/org/project/_git/repo a "" false`,
		"https://example.org/org/repo/install.yaml?ref=main":  "",
		"https://example.org/org/org.github.io/main/app.yaml": "",
		"file:///repo//a":                                     "",
		"../base":                                             "",
	} {
		got := ""
		if base, ok := gitBase(entryList{kind: manifestEntry}, entry); ok {
			got = fmt.Sprintf("%s %s %q %t", base.Repository, base.Path, base.Ref, base.OrFile != "")
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", entry, got, want)
		}
	}
}
