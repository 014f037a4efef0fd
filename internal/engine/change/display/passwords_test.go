package display

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestPlansHideThePasswordsOfShortTexts(t *testing.T) {
	for name, test := range map[string]struct {
		before, after any
		want          string
	}{
		"the line above changes": {"a = 1\npassword = hunter2", "a = 2\npassword = hunter2", "- a = 1 + a = 2 password = (sensitive)"},
		"one of two changes": {"token: hunter1\npass: hunter2", "token: hunter1\npass: hunter3",
			"token: (sensitive #1) - pass: (sensitive #2) + pass: (sensitive #3)"},
		"two change places":      {"token: hunter1\npass: hunter2", "token: hunter2\npass: hunter1", "+ token: (sensitive #2) + pass: (sensitive #1)"},
		"a variable replaces it": {"password=hunter2", "password=${A}", `"password=(sensitive)" -> "password=${A}"`},
		"its key had a typo":     {"pasword=hunter2", "password=hunter2", `"pasword=(sensitive)" -> "password=(sensitive)"`},
		"it is an argument":      {[]any{"-a", "--token=hunter2"}, []any{"-b", "--token=hunter2"}, `+ "-b" "--token=(sensitive)"`},
		"it looks like an image": {"a", "password = a/hunter:1.2", "password = (sensitive)"},
		"the object is new":      {nil, "a = 1\npassword = hunter2", "a = 1 password = (sensitive)"},
	} {
		objects := func(value any) map[string]string {
			if value == nil {
				return nil
			}
			return map[string]string{"ConfigMap/a/b": `{"data":{"x":` + diff.JSON(value) + "}}"}
		}
		c := overview.Change{Before: objects(test.before), After: objects(test.after), Privacy: func(string) diff.Privacy { return diff.Privacy{} }}
		got := Details(c, true) + Text(overview.Of(c, nil))
		if strings.Contains(got, "hunter") || !strings.Contains(strings.Join(strings.Fields(got), " "), test.want) {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}
