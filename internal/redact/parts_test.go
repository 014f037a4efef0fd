package redact

import "testing"

func TestParts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ field, text, want string }{
		"a word of the field":          {"Bearer Zq81xLw7", "invalid token Zq81xLw7.", "invalid token (sensitive)."},
		"a short word":                 {"app:Zq81@db", `login "Zq81" failed`, `login "(sensitive)" failed`},
		"a short word in another":      {"already", "cannot read", "cannot read"},
		"a secret that ends a word":    {"keyZq81xLw7Hn", "refused: Zq81xLw7Hn", "refused: (sensitive)"},
		"a secret that is cut":         {"key=Zq81xLw7Hn55", "got Zq81xLw7H...", "got (sensitive)..."},
		"a secret with punctuation":    {"app:a$3-x!9_k2@db", "bad password 'a$3-x!9_k2'", "bad password '(sensitive)'"},
		"a short one with punctuation": {"app:a$3-x@db", "bad password 'a$3-x'", "bad password '(sensitive)'"},
		"a secret beyond ASCII":        {"pw=Grüße-äöü", "not Grüße-äöß", "not (sensitive)"},
		"a public name":                {"https://Zq81xLw7@database", "database is down", "database is down"},
		"a secret with a public part":  {"pw=database42", "not database42", "not (sensitive)"},
		"a mask":                       {"case sensitive", "token (sensitive)", "token (sensitive)"},
		"no field":                     {"", "invalid token", "invalid token"},
	} {
		if got := PartsOf([]string{c.field}, []string{"Service/shop/database"}).Redact(c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
