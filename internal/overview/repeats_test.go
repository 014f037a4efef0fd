package overview

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestARepeatedDiffIsPrintedOnce(t *testing.T) {
	const (
		four = "    - a\n    + b\n\n      c\n"
		five = four + "      d\n"
	)
	longPath := "  ." + strings.Repeat("x", LineLimit-10) + ":\n"
	for name, test := range map[string]struct {
		details string
		// want is empty if nothing changes.
		want string
	}{
		"other objects refer to the first": {
			details: "A/a\n  .x:\n" + five + "A/b\n  .w: 1 -> 2\n  .x:\n" + five + "  .y: 1 -> 2\nA/c\n  .x:\n" + five,
			want:    "A/a\n  .x:\n" + five + "A/b\n  .w: 1 -> 2\n  .x: as shown for A/a\n  .y: 1 -> 2\nA/c\n  .x: as shown for A/a\n",
		},
		"another path is named": {
			details: "A/a\n  .x[a at b]:\n" + five + "  .y:\n" + five,
			want:    "A/a\n  .x[a at b]:\n" + five + "  .y: as shown for A/a at .x[a at b]\n",
		},
		"four lines are repeated":        {details: "A/a\n  .x:\n" + four + "A/b\n  .x:\n" + four},
		"one line differs":               {details: "A/a\n  .x:\n" + five + "A/b\n  .x:\n" + four + "      e\n"},
		"permissions are repeated":       {details: "A/a\n  permissions:\n" + five + "A/b\n  permissions:\n" + five},
		"a reference would be wrapped":   {details: "A/a\n" + longPath + five + "A/b\n" + longPath + five},
		"a value looks like a reference": {details: "A/a\n  .x:\n" + five + "A/b\n  .x:\n      .x: as shown for A/a\n"},
	} {
		t.Run(name, func(t *testing.T) {
			want := test.want
			if want == "" {
				want = test.details
			}

			got := strings.Join(WithoutRepeats(strings.Split(strings.TrimSuffix(test.details, "\n"), "\n")), "\n") + "\n"
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}
