package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

// addedFlags matches a place where the scripts add flags for Go. Its group is the flags.
var addedFlags = regexp.MustCompile(`GOFLAGS\+=" ([^"]+)"`)

func TestContributingSetsTheFlagsOfTheScripts(t *testing.T) {
	var flags []string
	for _, match := range addedFlags.FindAllStringSubmatch(readFile(t, "scripts/lib.sh"), -1) {
		flags = append(flags, match[1])
	}

	want := "export CGO_ENABLED=0 GOFLAGS='" + strings.Join(flags, " ") + "'"
	if !strings.Contains(readFile(t, "CONTRIBUTING.md"), want) {
		t.Errorf("CONTRIBUTING.md does not show the flags of scripts/lib.sh:\n%s", want)
	}
}

// An update of a module can raise the line "go", after which the Go that users have installed builds nothing.
func TestThePagesNameTheGoOfTheModule(t *testing.T) {
	want := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(readFile(t, "go.mod"))[1]
	for _, page := range []string{"README.md", "CONTRIBUTING.md", "docs/guides/installing.md"} {
		if !strings.Contains(readFile(t, page), "Go "+want+",") {
			t.Errorf("%s does not name Go %s, which go.mod requires", page, want)
		}
	}
}
