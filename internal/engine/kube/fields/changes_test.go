package fields

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestWhichFieldsAnEntryNames(t *testing.T) {
	const before = `{"a":1,"b":1,"c":1,"d":1,"e":1}`
	for name, c := range map[string]struct{ before, after, want string }{
		"nothing changes":   {before, before, ""},
		"one field changes": {before, `{"a":1,"b":2,"c":1,"d":1,"e":1}`, ".b"},
		"four are named":    {before, `{"a":2,"b":2,"c":2,"d":2,"e":1}`, ".a, .b, .c, .d"},
		"five are counted":  {before, `{"a":2,"b":2,"c":2,"d":2,"e":2}`, ".a, .b, .c and 2 more"},
		"the object is new": {"", before, ""},
		"the object leaves": {before, "", ""},
		"the longest name":  {`{}`, `{"` + strings.Repeat("a", 99) + `":1}`, "." + strings.Repeat("a", 99)},
		"a name is cut":     {`{}`, `{"` + strings.Repeat("a", 100) + `":1}`, "." + strings.Repeat("a", 99) + "…"},
	} {
		if got := JoinFirstFew(Changed(c.before, c.after, diff.Privacy{})); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
