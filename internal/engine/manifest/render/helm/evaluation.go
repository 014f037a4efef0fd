package helm

import (
	"maps"
	"slices"
	"time"
	"unique"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// evaluation is the result of one run of a chart's templates.
type evaluation struct {
	observed observations
	// output has the text of each template. Most are equal in all evaluations, and take memory only once.
	output map[string]unique.Handle[string]
	// probeInterfered means that the probe, which wraps .Capabilities to note the API versions that templates ask for,
	// may have changed the output or the error.
	probeInterfered bool
	// sessionWithNewValues is nil unless a template has generated a value, such as a password, that was not stored.
	sessionWithNewValues *generate.Session
}

// texts returns the text of each template.
func (e *evaluation) texts() map[string]string {
	texts := make(map[string]string, len(e.output))
	for name, text := range e.output {
		texts[name] = text.Value()
	}
	return texts
}

// generated returns the stored values together with the new ones; nil if there are none.
func (e *evaluation) generated(stored component.Generated) component.Generated {
	switch {
	case e.sessionWithNewValues != nil:
		return e.sessionWithNewValues.Values()
	case len(stored) == 0:
		return nil
	}
	return maps.Clone(stored)
}

// evaluateWithRetries evaluates the templates, and repeats that with other settings if the result cannot be trusted.
//
// The order of the cases matters. The first two may be the cause of an error, so they come before it. The last
// reason to repeat, a call that has moved, is only known after an evaluation has run to its end.
func (r *release) evaluateWithRetries(now time.Time) (*evaluation, error) {
	for {
		e, err := r.reuseOrEvaluate(now)
		r.noteAPIs(e.observed.askedAPIs)

		switch {
		case e.probeInterfered:
			// For example, the chart prints all of .Capabilities. It gets Helm's own from now on.
			r.withoutProbe = true
		case e.observed.usesGenerated && r.templates.watchOnly:
			// The chart's files showed no call such as randAlphaNum, but a template has built one as a text for tpl.
			// With watchOnly, the templates only detect such a call. Switch to those that also find its stored value.
			r.templates = r.chart.generatingTemplates()
		case err != nil:
			return nil, r.templateError(r.originalError(err))
		case e.sessionWithNewValues != nil && e.sessionWithNewValues.MovedCalls() != nil:
			// A new version of the chart has moved a call, for example into another helper template. So the call has
			// missed its stored password, and generated a new one. Repeat with the stored one.
			r.formerIdentities = e.sessionWithNewValues.MovedCalls()
		default:
			return e, nil
		}
	}
}

// cachedEvaluations is enough for two revision numbers. Each is evaluated with the real Secrets that lookup finds, and
// again with placeholders for their data, which shows the fields that must be masked.
const cachedEvaluations = 4

// reuseOrEvaluate is like [release.evaluate], but returns an earlier evaluation that had the same inputs, such as
// the release and the answers to lookups. One that has failed is never reused. Nor is one that has generated a value,
// because the next would generate another.
func (r *release) reuseOrEvaluate(now time.Time) (*evaluation, error) {
	next := r.next
	r.next = nil

	cached := r.chart.evaluations
	for _, e := range cached {
		if e.observed.holdFor(r) {
			return e, nil
		}
	}

	e, err := r.takeEarlyOrEvaluate(now, next)
	if err == nil && e.sessionWithNewValues == nil {
		// The new evaluation comes first, and the oldest is dropped if the cache is full.
		r.chart.evaluations = slices.Insert(cached[:min(len(cached), cachedEvaluations-1)], 0, e)
	}
	return e, err
}

// takeEarlyOrEvaluate is like [release.evaluate], but takes the result of an early evaluation if there is one. If it
// has to evaluate slow templates itself, it asks for an early evaluation of next, which may be nil.
func (r *release) takeEarlyOrEvaluate(now time.Time, next *spec.Next) (*evaluation, error) {
	if e := r.takeEarly(); e != nil {
		return e, nil
	}

	stopAsking := r.askEarlyIfSlow(next)
	defer stopAsking()
	return r.evaluate(now, func(query lookup.Query) (map[string]any, error) {
		// An early evaluation would end at this lookup, and a slow cluster makes no slow chart.
		stopAsking()
		return r.in.Lookup.Ask(query)
	})
}

// evaluate runs the templates once, with find for their lookups. If they fail, it also returns what they have observed
// until then.
func (r *release) evaluate(now time.Time, find lookup.Func) (*evaluation, error) {
	// The session answers calls such as randAlphaNum with stored values, or generates new ones.
	session := generate.NewSession(r.in.Generated, now, slices.Collect(maps.Keys(r.templates.texts)), r.formerIdentities)
	session.Avoid(r.in.Unlike)
	if r.onlyCompared {
		// The values of this pass are never stored, so it need not spend time on new RSA keys.
		session.ShareKeys()
	}

	e := &evaluation{observed: observationsOf(r), output: map[string]unique.Handle[string]{}}
	cluster := lookupProvider{lookup: e.observed.watch(find)}
	if r.templates.texts != nil {
		// The templates are rewritten, and reach the session through the function lookup.
		cluster.helpers = r.cache.helpers(session, r.templates.watchOnly)
	}

	texts, seen, err := r.evaluateWithProbe(cluster)
	for name, text := range texts {
		e.output[name] = unique.Make(text)
	}
	e.probeInterfered = seen.Interfered
	e.observed.askedAPIs = component.AskedAPIs{Names: seen.Names, All: seen.All}
	e.observed.usesGenerated = session.NeededValues()
	if session.HasNewValues() {
		e.sessionWithNewValues = session
	}
	return e, err
}
