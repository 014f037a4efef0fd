package template

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

func TestHasActions(t *testing.T) {
	for title, test := range map[string]struct {
		settings, text string
		want           bool
	}{
		"a variable is no action":     {"", "host: ${HOST}", false},
		"double braces":               {"", "host: {{ .host }}", true},
		"double braces in UTF-16":     {"", "\xff\xfe{\x00{\x00", true},
		"other delimiters":            {`leftTemplateDelimiter: "[["`, "host: [[ .host ]]", true},
		"the settings are no actions": {`leftTemplateDelimiter: "[["`, "host: a", false},
	} {
		files := memfs.New(map[string][]byte{"app/" + ConfigFile: []byte(test.settings), "app/more/a.txt": []byte(test.text)}, "app")
		if got := HasActions(files); got != test.want {
			t.Errorf("%s: got %t", title, got)
		}
	}
}
