package report

import (
	"fmt"
	"strings"
	"testing"
)

func TestOwnSecretsAreHidden(t *testing.T) {
	for name, test := range map[string]struct {
		actions, details, unknown string
		printsLevel               bool
	}{
		"details names the field":      {`"update"`, `A/a: has a secret at /url\n`, "", true},
		"details names another field":  {`"update"`, `A/a: has a secret at /other\n`, "", false},
		"details is unknown":           {`"update"`, "", `"details": true`, false},
		"details is that of a new one": {`"delete", "create"`, `A/a: gets a secret at /url\n`, "", false},
	} {
		r, err := Read(strings.NewReader(fmt.Sprintf(`{"format_version": "1.2", "resource_changes": [{"mode": "managed", "type": "component",
"change": {"actions": [%s], "after_unknown": {%s},
"before": {"changes": {"A/a": "created (1)"}, "objects": {"Secret/a/b": "{}", "A/a": "{\"level\":\"info\",\"url\":\"Zq81-old\"}"}},
"after": {"changes": {"A/a": "updated (2)"}, "objects": {"Secret/a/b": "{}", "A/a": "{\"level\":\"debug\",\"url\":\"Zq81-new\"}"},
"details": "%s"}}}]}`, test.actions, test.unknown, test.details)))
		if err != nil {
			t.Fatal(err)
		}
		text := r.Markdown(CommentLimit)
		if strings.Contains(text, "Zq81") || !strings.Contains(text, ".url") || strings.Contains(text, "debug") != test.printsLevel {
			t.Errorf("%s:\n%s", name, text)
		}
	}
}
