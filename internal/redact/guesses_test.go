package redact

import "testing"

func TestOnlyAGuessCanBeDismissed(t *testing.T) {
	const text = "runner-Token-42"
	guess, dismiss := func(r *Redactor) { r.AddGuesses(text) }, func(r *Redactor) { r.DismissGuesses(text) }
	know := func(r *Redactor) { r.AddChoices(text) }
	type steps = []func(*Redactor)
	for name, test := range map[string]struct {
		steps  steps
		masked bool
	}{
		"a guess is masked":          {steps{guess}, true},
		"unless it is dismissed":     {steps{guess, dismiss}, false},
		"even before it is made":     {steps{dismiss, guess, guess}, false},
		"an earlier secret stays":    {steps{know, guess, dismiss}, true},
		"a later secret is masked":   {steps{guess, dismiss, know, guess}, true},
		"so is the line of a secret": {steps{guess, dismiss, func(r *Redactor) { r.Add("first\n" + text) }}, true},
	} {
		r := New()
		for _, step := range test.steps {
			step(r)
		}
		if got := r.Clean("Secret " + text); (got != "Secret "+text) != test.masked {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestATokenInThePlaceOfANameStaysMasked(t *testing.T) {
	for text, masked := range map[string]bool{
		"oauth2-proxy": false, "k8s.login-v2": false, "clientSecret": false, "DB_PASSWORD": false, ".dockerconfigjson": false,
		"ghp_x7Kq2LmZ9aBc4DeF": true, "9f86d081884c7d65": true, "123e4567-e89b-12d3-a456-426614174000": true,
		"wJalrXUtnFEMIbPxRfiCY": true, "open sesame!": true,
	} {
		r := New()
		r.AddGuesses(text)
		r.DismissGuesses(text)
		if r.Finds(text) != masked {
			t.Errorf("%q: want masked = %v", text, masked)
		}
	}
}
