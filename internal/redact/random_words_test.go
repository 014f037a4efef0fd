package redact

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestRandomWordsOfAFileAreHidden(t *testing.T) {
	const word = "7Qx9Zk2Lm4Vb8Rt1Wd5Hs"
	for name, test := range map[string]struct {
		text string
		want []string
	}{
		"a webhook":              {"a\nurl: https://chat.example/T01/" + word, []string{"example/T01/" + word}},
		"a later word":           {"a\nterminationGracePeriodSeconds/" + word, []string{"terminationGracePeriodSeconds/" + word}},
		"a text of one line":     {"checksum: " + word + "\n", nil},
		"a long name":            {"a\nterminationGracePeriodSeconds: 30", nil},
		"the digest of an image": {"a\nimage: app@sha256:" + strings.Repeat("0a1b2c3d", 8), nil},
		"a certificate":          {"-----BEGIN CERTIFICATE-----\n" + word + "\n-----END CERTIFICATE-----", nil},
	} {
		if diff := cmp.Diff(test.want, HiddenParts(test.text)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if len(Passwords(test.text)) > 0 {
			t.Errorf("%s: a long text with it would be withheld as a whole", name)
		}
	}
}

func TestValuesHideThePasswordsInTheirTexts(t *testing.T) {
	got := New().Values(map[string]any{"url": "postgres://app:heron@db", "file": "a = 1\npassword = hunter2"})
	if diff := cmp.Diff(map[string]any{"url": "postgres://app:(sensitive)@db", "file": "a = 1\npassword = (sensitive)"}, got); diff != "" {
		t.Error(diff)
	}
}
