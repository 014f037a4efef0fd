package printed

import "testing"

func TestContains(t *testing.T) {
	for name, test := range map[string]struct {
		text, phrase string
		want         bool
	}{
		"a wrapped phrase is found":           {"the pods will\nrestart", "will restart", true},
		"a coloured frame does not hide it":   {"\x1b[33m│\x1b[0m pods will\n\x1b[33m│\x1b[0m restart", "will restart", true},
		"a colour itself is found":            {"\x1b[33mweb", "\x1b", true},
		"the width of a column is ignored":    {"web     restarts", "web   restarts", true},
		"a word in between is not ignored":    {"will not restart", "will restart", false},
		"a space demands the start of a word": {"11 objects", " 1 object", false},
		"a line break demands an end of line": {".data.a, .data.b", ".data.a\n", false},
		"a space is no end of line":           {".data.a .data.b", ".data.a\n", false},
		"a later match can end its line":      {".data.a .data.a", ".data.a\n", true},
		"a space is no start of line":         {"an Error: x", "\nError: ", false},
		"the text begins with a line":         {"Error: x", "\nError: ", true},
	} {
		t.Run(name, func(t *testing.T) {
			if got := Contains(test.text, test.phrase); got != test.want {
				t.Errorf("Contains(%q, %q) = %t", test.text, test.phrase, got)
			}
		})
	}
}
