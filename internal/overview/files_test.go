package overview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestOverviewOfFiles(t *testing.T) {
	long := strings.Repeat("x\n", 2*maxMatchedLines)
	before := texts{"same": "a", "edited": long + "a\n" + long, "moved": "a\nb\nc\n", "ends": "a\n" + long + "b", "crlf": "a\n", "old": "a\nb"}
	after := texts{"same": "a", "edited": long + "b\nc\n" + long, "moved": "b\nc\na\n", "ends": "c\n" + long + "d", "crlf": "a\r\n", "\x1b": ""}
	const want = `Overview: 4 files to change, 1 file to remove, 1 file to add
Changed:
  crlf: 1 line added, 1 removed
  edited: 2 lines added, 1 removed
  ends: at least 2 lines added, 2 removed
  moved: 1 line added, 1 removed
Removed:
  old: 2 lines
New:
  \u001b: 0 lines`
	if diff := cmp.Diff(want, strings.Join(OfFiles(before, after), "\n")); diff != "" {
		t.Error(diff)
	}
	if got := OfFiles(before, before); got != nil {
		t.Errorf("equal files give %q", got)
	}
	for i := range 100 {
		after[fmt.Sprint(i)] = "a"
	}
	if got := OfFiles(nil, after); len(got) != maxLines || got[maxLines-1] != "  and 84 more" {
		t.Errorf("many files give %q", got)
	}
}
