package redact

import "testing"

func TestOnlyAGuessCanBeDismissed(t *testing.T) {
	const text = "runner-Token-42"
	guess, dismiss := func(r *Redactor) { r.AddGuesses(text) }, func(r *Redactor) { r.Dismiss(text) }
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
