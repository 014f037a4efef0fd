package redact

import (
	"strings"
	"testing"
)

func TestStandInsReplacePasswords(t *testing.T) {
	t.Parallel()
	key := []byte("key")
	for _, layout := range []string{
		"password = %", `{"token": "%"}`, "url: redis://:%@cache", "login % now", "password: %\nrun --as %",
		"TOKEN=$(echo % | base64 -d)", "-----BEGIN PRIVATE KEY-----\nMIIE\n%\nQUJD\n-----END PRIVATE KEY-----",
	} {
		stored := func(password string, key []byte) string {
			known := New()
			if strings.HasPrefix(layout, "login") {
				known.Add(password)
			}
			return WithStandIns("workers 4\n"+strings.ReplaceAll(layout, "%", password)+"\ncache on\n", key, known, nil)
		}

		got := stored("Zq9x7Tk2", key)
		switch {
		case strings.Contains(got, "Zq9x") || strings.Contains(got, "MIIE") || strings.Contains(got, "QUJD"):
			t.Errorf("a password is stored: %q", got)
		case !strings.HasPrefix(got, "workers 4\n") || !strings.HasSuffix(got, "\ncache on\n"):
			t.Errorf("other lines are lost: %q", got)
		case got == stored("Hv3m8Rw5", key) || got == stored("Zq9x7Tk2", []byte("other")):
			t.Errorf("%q does not depend on both password and key", got)
		case WithStandIns(got, key) != got:
			t.Errorf("%q changes when it is stored again: %q", got, WithStandIns(got, key))
		case strings.Contains(WithoutPasswords(got), standInStart):
			t.Errorf("a stand-in is printed: %q", WithoutPasswords(got))
		case stored("Zq9x7Tk2", nil) != "":
			t.Errorf("%q is stored without a key", layout)
		}
	}
}

func TestStoredStandInsKeepTheirForm(t *testing.T) {
	t.Parallel()
	if got := WithStandIns("password=hunter2", []byte("key")); got != "password=Masked005d210d8af05129cb4bc0456" {
		t.Errorf("got %q", got)
	}
}
