package internal_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The compiler guards the action of a decide.Change, but not its findings or the use of a pretended action.
func TestTheApplyKeepsToWhatThePlanHasFound(t *testing.T) {
	forbidden := regexp.MustCompile(`\.AtPlan[\w.]*(, [\w.]+)* \+?= |&[\w.]+\.AtPlan|\bAtPlan: |decide\.Assuming\(`)

	read := 0
	for _, file := range goFiles(t) {
		path := filepath.ToSlash(file)
		runsInApply := strings.Contains(path, "engine/apply/") || strings.Contains(path, "engine/change/")
		if !runsInApply || strings.Contains(path, "/decide/") || strings.HasSuffix(path, "_test.go") {
			continue
		}

		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		read++
		if found := forbidden.Find(source); found != nil {
			t.Errorf("%s has %q: add a reason to decide/decision.go instead", path, found)
		}
	}
	if read == 0 {
		t.Error("found no file of the apply")
	}
}
