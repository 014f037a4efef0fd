package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestTheScriptsRunTheCLIsOfTheGuide(t *testing.T) {
	guide, script := readFile(t, "templates/guides/versions.md.tmpl"), readFile(t, "scripts/test")
	for _, cli := range []string{"Terraform", "OpenTofu"} {
		row := regexp.MustCompile(`(?m)^\| ` + cli + ` \| (\d+\.\d+)[^|]*\| (\d+\.\d+) \|$`).FindStringSubmatch(guide)
		if row == nil {
			t.Fatalf("the guide about supported versions has no row for %s", cli)
		}
		for _, version := range row[1:] {
			if !strings.Contains(script, " "+strings.ToLower(cli)+"="+version+" ") {
				t.Errorf("the guide says that %s %s is tested, but scripts/test does not run it", cli, version)
			}
		}
	}
}
