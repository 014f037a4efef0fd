package redact

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Whatever a program or a server makes of a secret value, a message shows nothing of it.
func TestRedactorFindsUsualForms(t *testing.T) {
	t.Parallel()
	secrets := map[string]any{
		"short": "q7Zx", "number": int64(471133), "pin": "4711", "word": "correct-horse", "special": `a"b\c'd<e>&f%g h/ü`, "base64": "c2VjcmV0LXZhbHVl",
		"lines": "first-line-of-it\nsecond-line-of-it", "document": `{"user":"x","token":"inner-T0ken"}`, "address": "postgres://u:p4ss-w0rd@db/x", "nested": map[string]any{"list": []any{"deep-valu3"}},
	}
	r := New(secrets)
	for _, text := range []string{
		"q7Zx", "471133", "4711", "correct-horse", `a"b\c'd<e>&f%g h/ü`, "c2VjcmV0LXZhbHVl", "first-line-of-it", "second-line-of-it", "inner-T0ken", "p4ss-w0rd", "deep-valu3",
	} {
		inJSON, _ := json.Marshal(text)
		sum := sha256.Sum256([]byte(text))
		for form, written := range map[string]string{
			"as it is": text, "in JSON": strings.Trim(string(inJSON), `"`), "in base64": base64.StdEncoding.EncodeToString([]byte(text)),
			"in base64 for URLs": base64.RawURLEncoding.EncodeToString([]byte(text)), "after a user": base64.StdEncoding.EncodeToString([]byte("admin:" + text)),
			"in a URL": url.QueryEscape(text), "in a path": url.PathEscape(text), "in hexadecimal": hex.EncodeToString([]byte(text)), "as a checksum": hex.EncodeToString(sum[:]),
			"in capitals": strings.ToUpper(text), "backwards": reversed(text), "quoted": fmt.Sprintf("%q", text),
		} {
			message := "cannot use " + written + ", says the server"
			if got := r.Redact(message); !strings.Contains(got, Redacted) || strings.Contains(got, written) {
				t.Errorf("%s %s: %q", text, form, got)
			}
		}
		for _, space := range []string{" ", "-", ", ", "\n", `","`, " | "} {
			message := "cannot use " + strings.Join(strings.Split(text, ""), space) + " as it is"
			if got := r.Clean(message); got != "cannot use (sensitive) as it is" {
				t.Errorf("%s with %q between its characters: %q", text, space, got)
			}
		}
	}
}

func TestRedactorLeavesTheRest(t *testing.T) {
	t.Parallel()
	r := New("4711", "true", "value", "x", "shop", "S3cr3t-Zq9!", strings.Repeat("long-Secret ", 20))
	r.AddChoices("postgres")
	r.Allow("shop")
	for text, want := range map[string]string{
		"":                               "",
		"port 47110 of 14711 is open":    "port 47110 of 14711 is open",
		"pin 4711, port 4711":            "pin (sensitive), port (sensitive)",
		"Deployment.apps/shop/web: true": "Deployment.apps/shop/web: true",
		"spec.provider: Required value":  "spec.provider: Required value",
		"postgres, postgresql":           "(sensitive), postgresql",
		"S3cr3t-Zq9!S3cr3t-Zq9!":         "(sensitive)",
		"cut: " + strings.Repeat("long-Secret ", 3) + "…": "cut: (sensitive)…",
		"one S3cr3t-Zq9! two S3cr3t-Zq9! three":           "one (sensitive) two (sensitive) three",
	} {
		if diff := cmp.Diff(want, r.Redact(text)); diff != "" {
			t.Errorf("%q: %s", text, diff)
		}
	}
	for _, text := range []string{"", "a", "a b c d e", "x 4 - 7 1 1", "1, 2, 3, 4, 5", "plan a: b, c or d"} {
		if got := r.Clean(text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
	if (&Redactor{}).Redact("nothing is known") != "nothing is known" {
		t.Error("a Redactor that knows nothing changes a text")
	}
}

func TestPrintable(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"plain ä ☃\n\tindented":                          "plain ä ☃\n\tindented",
		"\x1b[31mred\x1b[0m \x1b[2Kgone":                 "red gone",
		"\x1b]0;title\x07text\x1b]8;;http://x\x1b\\link": "textlink",
		"Apply\rDelete":                                  "Apply\nDelete",
		"two\r\nlines":                                   "two\nlines",
		"a\u202eb\u2066c":                                "abc",
		"bell\a nul\x00 del\x7f csi\u009b31m.":           "bell nul del csi.",
		"broken \xff":                                    "broken \uFFFD",
	} {
		if diff := cmp.Diff(want, printable(text)); diff != "" {
			t.Errorf("%q: %s", text, diff)
		}
	}
}

func TestAPasswordIsNoChoiceInEitherOrder(t *testing.T) {
	t.Parallel()
	const password, text = "sunshine", "login xsunshinex failed"

	passwordFirst := New(password)
	passwordFirst.AddChoices(password)

	choiceFirst := New()
	choiceFirst.AddChoices(password)
	if choiceFirst.Finds(text) {
		t.Error("a choice is found inside a word")
	}
	choiceFirst.Add(password)

	for order, r := range map[string]*Redactor{"password first": passwordFirst, "choice first": choiceFirst} {
		if diff := cmp.Diff("login x(sensitive)x failed", r.Redact(text)); diff != "" {
			t.Errorf("%s: %s", order, diff)
		}
	}
}
