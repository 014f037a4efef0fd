package object

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPublicText(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"https://example.org/a.yaml?ref=main":                          "https://example.org/a.yaml?ref=main",
		"https://example.org/a.yaml?token=abc&ref=main#top":            "https://example.org/a.yaml?ref=main#top",
		"https://user:pass@example.org/a":                              "https://example.org/a",
		"ssh://git@example.org/a":                                      "ssh://git@example.org/a",
		"https://glpat-0123456789abcdefgh@example.org/a":               "https://example.org/a",
		"https://b.s3.example.org/a?X-Amz-Signature=0a&X-Amz-Date=1":   "https://b.s3.example.org/a",
		"https://x.blob.example.net/a?sv=2024&sig=a%2Fb&se=1":          "https://x.blob.example.net/a?sv=2024",
		`fetching "https://example.org/a?k=0123456789abcdefghij": 404`: `fetching "https://example.org/a": 404`,
		"https://example.org/it's.yaml?user=auth0|1&token=abc":         "https://example.org/it's.yaml?user=auth0|1",
		"https://example.org/a|https://user:pass@example.org/b":        "https://example.org/a|https://example.org/b",
		"https://example.org/100%.yaml?token=abc":                      "https://example.org/100%.yaml",
		"files, and oci://example.org/a:1.0":                           "files, and oci://example.org/a:1.0",
	} {
		if diff := cmp.Diff(want, StripCredentials(text)); diff != "" {
			t.Errorf("%q: %s", text, diff)
		}
	}
	got := CredentialsIn(map[string]any{"http": map[string]any{"url": "https://u:p%40ss@example.org/a?token=a%2Fb"}})
	if diff := cmp.Diff([]string{"p@ss", "a/b"}, got); diff != "" {
		t.Errorf("secrets: %s", diff)
	}
	if diff := cmp.Diff([]string{"a|b"}, CredentialsIn("https://example.org/it's.yaml?token=a|b")); diff != "" {
		t.Errorf("secrets behind a quote: %s", diff)
	}
}

func TestJoinedURLsEachHaveTheirSecret(t *testing.T) {
	t.Parallel()
	secrets := CredentialsIn("https://example.org/a?token=first|https://example.org/b?token=second")
	for _, want := range []string{"first", "second"} {
		if !slices.Contains(secrets, want) {
			t.Errorf("the secrets %q lack %q", secrets, want)
		}
	}
}
