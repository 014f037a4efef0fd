package helm

import (
	"maps"
	"slices"
	"time"
	"unique"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

// evaluation is the result of one run of a chart's templates.
type evaluation struct {
	observed observations
	// output has the text of each template. Most are equal in all evaluations, and take memory only once.
	output map[string]unique.Handle[string]
	// showsProbe means that the probe may have changed the output or the error.
	showsProbe bool
	// drew is the session if that has generated a new value, and otherwise nil.
	drew *generate.Session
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
	case e.drew != nil:
		return e.drew.Values()
	case len(stored) == 0:
		return nil
	}
	return maps.Clone(stored)
}

// execute evaluates the templates until the result counts.
func (r *release) execute(now time.Time) (*evaluation, error) {
	for {
		e, err := r.reuseOrEvaluate(now)
		r.noteAPIs(e.observed.asked)
		switch {
		case e.showsProbe:
			r.withoutProbe = true
		case e.observed.usesGenerated && r.templates.watchOnly:
			r.templates = r.chart.generating()
		case err != nil:
			return nil, r.templateError(r.originalError(err))
		case e.drew != nil && e.drew.Former() != nil:
			r.former = e.drew.Former()
		default:
			return e, nil
		}
	}
}

// cachedEvaluations is enough for two revisions, each with real Secrets and with placeholders.
const cachedEvaluations = 4

// reuseOrEvaluate is like [release.evaluate], but returns an earlier evaluation if the templates would observe the same.
// One that has failed or generated a value is never reused.
func (r *release) reuseOrEvaluate(now time.Time) (*evaluation, error) {
	cached := r.chart.evaluations
	for _, e := range cached {
		if e.observed.holdFor(r) {
			return e, nil
		}
	}
	e, err := r.evaluate(now)
	if err == nil && e.drew == nil {
		r.chart.evaluations = slices.Insert(cached[:min(len(cached), cachedEvaluations-1)], 0, e)
	}
	return e, err
}

// evaluate runs the templates once. If they fail, it also returns what they have observed until then.
func (r *release) evaluate(now time.Time) (*evaluation, error) {
	session := generate.NewSession(r.in.Generated, now, slices.Collect(maps.Keys(r.templates.texts)), r.former)
	session.Avoid(r.in.Unlike)
	if r.compared {
		session.ShareKeys()
	}
	e := &evaluation{observed: observationsOf(r), output: map[string]unique.Handle[string]{}}
	cluster := lookupProvider{lookup: e.observed.watch(r.in.Lookup)}
	if r.templates.texts != nil {
		cluster.helpers = r.cache.helpers(session, r.templates.watchOnly)
	}
	texts, seen, err := r.probe(cluster)
	for name, text := range texts {
		e.output[name] = unique.Make(text)
	}
	e.showsProbe = seen.Repeat
	e.observed.asked = component.AskedAPIs{Names: seen.Names, All: seen.All}
	e.observed.usesGenerated = session.Asked()
	if session.Drew() {
		e.drew = session
	}
	return e, err
}
