package object

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
	"unicode"
)

func TestQuoteForDigest(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"no text":                      {"", `""`},
		"quotes and controls":          {"a: \"b\\\"\n\x00", `"a: \"b\\\"\n\x00"`},
		"letters":                      {"grüße 密码", `"grüße 密码"`},
		"a character of Unicode 17":    {"\U0001faea", "\"\U0001faea\""},
		"unassigned characters":        {"\u0378\U0001faff", `"\u0378\U0001faff"`},
		"invisible characters":         {"ü\u00a0\u200dü", `"ü\u00a0\u200dü"`},
		"invalid bytes":                {"\xffü\xe2\x82", `"\xffü\xe2\x82"`},
		"the character for such bytes": {"\xff\ufffd", `"\xff` + "\ufffd\""},
	} {
		t.Run(name, func(t *testing.T) {
			if got := QuoteForDigest(test.text); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

// If this test fails with a new Go, Unicode has changed the category of a character. Add an exception for it.
func TestQuoteForDigestOfAllCharacters(t *testing.T) {
	var text strings.Builder
	for r := range unicode.MaxRune + 1 {
		text.WriteRune(r)
	}
	for i := range 256 {
		text.WriteByte(byte(i))
	}

	const ofGo127 = "4092f9cb67a2492f244f2f56bd98f57a3c7fdfafc5319d7aaf78672a78002b69"
	if got := fmt.Sprintf("%x", sha256.Sum256([]byte(QuoteForDigest(text.String())))); got != ofGo127 {
		t.Errorf("the quoted text has the digest %s, want %s", got, ofGo127)
	}
}
