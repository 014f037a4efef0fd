package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestTheScriptsRunTheCLIsOfTheGuide(t *testing.T) {
	guide, script := readFile(t, "templates/guides/versions.md.tmpl"), readFile(t, "scripts/test")
	for cli, tool := range map[string]string{"Terraform": "tools/terraform", "OpenTofu": "tools/tofu"} {
		row := regexp.MustCompile(`(?m)^\| ` + cli + ` \| (\d+\.\d+)[^|]*\| (\d+\.\d+) \|$`).FindStringSubmatch(guide)
		if row == nil {
			t.Fatalf("the guide about supported versions has no row for %s", cli)
		}
		for _, version := range row[1:] {
			name := strings.ToLower(cli)
			isInstalled := strings.Contains(script, " "+name+"="+version+" ")
			isBuilt := strings.Contains(script, "built-in "+tool+" ") && strings.Contains(readFile(t, tool+"/go.mod"), "/"+name+" v"+version+".")
			if !isInstalled && !isBuilt {
				t.Errorf("the guide says that %s %s is tested, but scripts/test does not run it", cli, version)
			}
		}
	}
}
