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
