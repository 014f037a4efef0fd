package diff

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestAGuessHidesItsLine(t *testing.T) {
	privacy := Privacy{Pointers: []string{"/declared"}, WithoutGuesses: redact.New("4711", "4712", "password").Redact}
	const whole = "(sensitive) (sensitive)"
	// A semicolon stands for a line break, and "?" for "sensitive line".
	for name, test := range map[string]struct{ before, after, want string }{
		"another line changes":          {`"a;b=4711"`, `"c;b=4711"`, `"a;(?)" "c;(?)"`},
		"the secret changes, too":       {`"a;b=4711"`, `"c;b=4712"`, `"a;(? #1)" "c;(? #2)"`},
		"the rest of its line changes":  {`"a;b=4711@x"`, `"c;b=4711@y"`, `"a;(? #1)" "c;(? #2)"`},
		"it moves":                      {`"a;b=4711"`, `"b=4711;c"`, `"a;(?)" "(?);c"`},
		"it is removed":                 {`"a;b=4711;c"`, `"a;c"`, `"a;(?);c" "a;c"`},
		"the text is new":               {`null`, `"a;b=4711"`, `null "a;(?)"`},
		"the text is an argument":       {`[-c, "a;b=4711"]`, `[-c, "c;b=4711"]`, `["-c","a;(?)"] ["-c","c;(?)"]`},
		"its line is another one's key": {`"a;password:;  mine"`, `"c;password:;  mine"`, `"a;(?);  (sensitive)" "c;(?);  (sensitive)"`},
		"the text has one line":         {`"a b=4711;"`, `"c b=4711;"`, whole},
		"an unknown value replaces it":  {`"a;b=4711;c=4712"`, `"d=mine;a;c=4712"`, whole},
		"a line like its own is new":    {`"a;b=4711"`, `"a;b=mine;b=4711"`, whole},
		"it can be part of a block":     {`"a; 4711; mine"`, `" 4711; mine"`, whole},
		"the field is declared":         {`declared: "a;b=4711"`, `declared: "c;b=4711"`, whole},
		"the other side has a mask":     {`"a;b=4711"`, `(sensitive, v1)`, `(sensitive) "(sensitive, v1)"`},
	} {
		covered := func(text string) any { return privacy.Cover(parsed(t, strings.ReplaceAll(text, ";", `\n`))) }
		c := Compare(covered(test.before), covered(test.after), Whole)[0]
		if got := strings.NewReplacer(`\n`, ";", "sensitive line", "?").Replace(JSON(c.Before) + " " + JSON(c.After)); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
