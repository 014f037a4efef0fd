package redact

import (
	"slices"
	"strings"
	"testing"
)

func TestQuotesReferToInputs(t *testing.T) {
	t.Parallel()
	r := New()
	r.Quotes.Add(func() []Input {
		return InputsIn("values", map[string]any{
			"licence": "amber-Heron-31", "odd": `a"b<c 1`, "url": "https://chat.example.com/xK9bQz47WvgZ", "pin": "90417263",
			"word": "expired", "tag": "1.2.3", "port": 8080, "image": "example.com/app:1", "note": "run the apply again", "self": "values.pin",
			"line": "template:",
		})
	})
	r.Quotes.Publish(func() []string { return []string{"example.com/app:1", "example.com/job:9f2c1ab7d04e55c1"} })

	for message, want := range map[string]string{
		"the licence amber-Heron-31 has expired":     "the licence (from values.licence) has expired",
		`invalid value "a\"b<c 1"`:                   `invalid value "(from values.odd)"`,
		"got YW1iZXItSGVyb24tMzE=":                   "got (from values.licence)",
		"POST /xK9bQz47WvgZ: 404":                    "POST /(from values.url): 404",
		"pin 90417263, and not 904172630":            "pin (from values.pin), and not 904172630",
		"example.com/app:1 at 1.2.3 listens on 8080": "example.com/app:1 at 1.2.3 listens on 8080",
		"GET /v1?sig=r7Q%23x2Lm%21Vb9%26tK4: 401":    "GET /v1?sig=(hidden text): 401",
		"login YWRtaW46YW1iZXItSGVyb24 failed":       "login (hidden text) failed",
		"template: app.yaml:5":                       "template: app.yaml:5",
	} {
		if got := r.CleanQuote(r.CleanQuote(message)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	for _, message := range []string{
		"pod shop-7d4b9c8f6d-x2v9k with the UID 3f2b8c1e-9a4d-4e6f-b7c8-0d1e2f3a4b5c",
		"cannot pull example.com/job:9f2c1ab7d04e55c1 or busybox@sha256:" + strings.Repeat("0f3a", 16),
		"ValidatingWebhookConfiguration of customresourcedefinitions has no field s3ForcePathStyle",
	} {
		if got := r.CleanQuote(message); got != message {
			t.Errorf("%q has become %q", message, got)
		}
	}

	const advice = "To continue, run the apply again."
	if got := r.Clean(advice); got != advice {
		t.Errorf("the provider's own advice has become %q", got)
	}
}

func TestHashesOfGeneratedSecretsAreHidden(t *testing.T) {
	t.Parallel()
	r := New()
	r.HideHashes(slices.Values([]string{"Secret/shop/login-4896dffgh7", "ConfigMap/shop/env-5f7b9ck2mt", "Secret/shop/tls-production"}))

	for message, want := range map[string]string{
		`Secret/shop/login-4896dffgh7: {"name":"login-4896dffgh7"}.`: `Secret/shop/login-*: {"name":"login-*"}.`,
		"ConfigMap env-5f7b9ck2mt, Secret tls-production":            "ConfigMap env-5f7b9ck2mt, Secret tls-production",
		"Secret login-4896dffgh7 stays. Run: kubectl delete secret login-4896dffgh7 -n shop\nlogin-4896dffgh7": "" +
			"Secret login-* stays. Run: kubectl delete secret login-4896dffgh7 -n shop\nlogin-*",
	} {
		if got := r.Clean(message); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
