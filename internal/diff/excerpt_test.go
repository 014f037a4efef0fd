package diff

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestLongLinesAreCutToWhatChanges(t *testing.T) {
	words, blob, wide := strings.Repeat("a,b,c,d,", 20), strings.Repeat("x", 200), strings.Repeat("ä", 200)
	for name, test := range map[string]struct {
		before, after string
		want          []string
	}{
		"a short line stays whole": {"a,b,c,d,e,f,1", "a,b,c,d,e,f,2", []string{"-a,b,c,d,e,f,1", "+a,b,c,d,e,f,2"}},
		"one word changes":         {words + "1," + words, words + "2," + words, []string{"-…b,c,d,1,a,b,c,…", "+…b,c,d,2,a,b,c,…"}},
		"both ends change":         {"1," + words + "1", "2," + words + "2", []string{"-1,a,b,c,…", "+2,a,b,c,…", "-…b,c,d,1", "+…b,c,d,2"}},
		"a line has no separators": {blob + "1", blob + "2", []string{"-…" + blob[:30] + "1", "+…" + blob[:30] + "2"}},
		"no character is split":    {"1" + wide, "2" + wide, []string{"-1" + wide[:60] + "…", "+2" + wide[:60] + "…"}},
		"a line only grows":        {blob, blob + "x", []string{"-…" + blob[:30], "+…" + blob[:31]}},
		"a long neighbour is cut":  {blob + "\n1", blob + "\n2", []string{" " + blob[:longLine] + "…", "-1", "+2"}},
	} {
		var got []string
		for _, line := range (Change{}).lines(strings.Split(test.before, "\n"), strings.Split(test.after, "\n")) {
			got = append(got, line.Sign+line.Text)
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
