package display

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestPlansHideThePasswordsOfShortTexts(t *testing.T) {
	for name, test := range map[string]struct {
		before, after any
		want          string
	}{
		"the line above changes": {"a = 1\npassword = hunter2", "a = 2\npassword = hunter2", "- a = 1 + a = 2"},
		"one of two changes": {"token: hunter1\npass: hunter2", "token: hunter1\npass: hunter3",
			".data.x: - pass: (sensitive #2) + pass: (sensitive #3)"},
		"two change places":         {"token: hunter1\npass: hunter2", "token: hunter2\npass: hunter1", "+ token: (sensitive #2) + pass: (sensitive #1)"},
		"a variable replaces it":    {"password=hunter2", "password=${A}", `"password=(sensitive)" -> "password=${A}"`},
		"its key had a typo":        {"pasword=hunter2", "password=hunter2", `"pasword=(sensitive)" -> "password=(sensitive)"`},
		"it is an argument":         {[]any{"-a", "--token=hunter2"}, []any{"-b", "--token=hunter2"}, `+ "-b" "--token=(sensitive)"`},
		"it looks like an image":    {"a", "password = a/hunter:1.2", "password = (sensitive)"},
		"a secret stands beside it": {"a = 1\nb = hunter\npass = hunter2", "a = 2\nb = hunter\npass = hunter2", "- a = 1 + a = 2"},
		"the text is a script":      {[]any{"-c", "a=1\nb=hunter\npass=hunter2\n"}, []any{"-c", "a=2\nb=hunter\npass=hunter2\n"}, `+ "a=2`},
		"a random word changes":     {"a\nurl: hunter7Qx9Zk2Lm4Vb8Rt1", "a\nurl: hunter7Qx9Zk2Lm4Vb8Rt2", "- url: (sensitive #1) + url: (sensitive #2)"},
		"no secret, so context":     {"a = 1\nb = (sensitive)", "a = 2\nb = (sensitive)", "+ a = 2 b = (sensitive)"},
		"the object is new":         {nil, "a = 1\npassword = hunter2", "a = 1 password = (sensitive)"},
	} {
		objects := func(value any) map[string]string {
			if value == nil {
				return nil
			}
			return map[string]string{"ConfigMap/a/b": `{"data":{"x":` + diff.JSON(value) + "}}"}
		}
		c := overview.Change{Before: objects(test.before), After: objects(test.after), Privacy: func(string) diff.Privacy { return diff.Privacy{} }}
		got := Details(c, true) + Text(overview.Of(c, nil)) + Text(Differences(test.before, test.after, diff.Privacy{}))
		if strings.Contains(got, "hunter") || !strings.Contains(strings.Join(strings.Fields(got), " "), test.want) {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestALongTextHidesItsRandomWords(t *testing.T) {
	file := func(lines int, version string) string {
		return strings.Repeat("a harmless line\n", lines) + "community: hunter\nurl: hunter7Qx9Zk2Lm4Vb8Rt" + version + "\n"
	}
	after := file(1000, "2")
	texts := fields.LongTexts{fields.Elide(after): after, fields.Elide(file(1000, "1")): file(1000, "1")}
	for name, before := range map[string]string{"it was long": fields.Elide(file(1000, "1")), "it was short": file(1, "1")} {
		c, _ := diff.Between(before, fields.Elide(after))
		got := Text(longTextLines(c, texts, true))
		if strings.Contains(got, "hunter") || !strings.Contains(got, "+ url: (sensitive #2)") {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}
