package helm

import (
	"errors"
	"fmt"
	"sync"
	"time"
	"unique"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// An early evaluation has three steps: a slow rendering asks for it, another process runs [EvaluateEarly], and a later
// rendering takes the result instead of evaluating the same.

// askEarlyIfSlow asks for an early evaluation of [spec.Input.Next], unless stop is called before the present
// evaluation counts as slow. No function of the input may be called before stop has returned.
func (r *release) askEarlyIfSlow(next *spec.Next) (stop func()) {
	if next == nil || r.in.StartEarly == nil {
		return func() {}
	}

	// The other process has to load and parse the chart again, so a large chart must be slower to be worth that.
	slowAfter := next.SlowAfter * time.Duration(1+templateSize(r.chart.Part)/smallChart)
	start := time.Now()
	asked := make(chan struct{})
	timer := time.AfterFunc(slowAfter, func() {
		defer close(asked)
		// The rendering must not fail because of work that it does not need.
		defer func() { _ = recover() }()
		if early := r.earlyFor(*next); early != nil {
			r.in.StartEarly(*early)
		}
	})

	return sync.OnceFunc(func() {
		if time.Since(start) < slowAfter && timer.Stop() {
			return
		}
		<-asked
	})
}

// smallChart is the size of the templates, in bytes, that adds another [spec.Next.SlowAfter].
const smallChart = 100 << 10

// templateSize returns the bytes in the templates of a chart and its subcharts.
func templateSize(part helmlib.Part) (size int) {
	for _, file := range part.Templates {
		size += len(file.Data)
	}
	for _, subchart := range part.Subcharts {
		size += templateSize(subchart)
	}
	return size
}

// earlyFor returns the first evaluation of the next rendering that the cache will lack; nil if it needs none.
// It runs beside the present evaluation, so it only reads what that does not change.
func (r *release) earlyFor(next spec.Next) *spec.Early {
	early := &spec.Early{Release: r.in.Release}
	if next.UnusedValues {
		for _, path := range unreadKeys(r.loaded, keysOf(r.loaded.Content), r.in.Values, r.in.Values) {
			early.Without = append(early.Without, path)
		}
		if len(early.Without) == 0 {
			return nil
		}
	} else {
		early.Release.Revision = next.Revision
		early.Release.IsInstall = next.IsInstall
		// Unlike the search for unused values, a rendering adds the API versions of the chart's own CRDs.
		early.Release.APIVersions = r.helm.APIVersions
	}

	in := earlyInput(r.in, *early)
	helm, err := helmRelease(in)
	if err != nil {
		return nil
	}
	early.Key = earlyKey(r.loaded, in, helm.APIVersions)
	return early
}

// earlyInput returns the input of an early evaluation, given that of the rendering which has asked for it.
func earlyInput(in spec.Input, early spec.Early) spec.Input {
	in.Release = early.Release
	in.Values = valuesWithout(in.Values, early.Without)
	return in
}

// earlyKey identifies all that the first evaluation of a release depends on, if it makes no lookup. apis are the
// API versions that the templates see.
func earlyKey(loaded *loadedChart, in spec.Input, apis []string) string {
	in.Release.APIVersions = apis
	stored := map[string]any{}
	for identity, value := range in.Generated {
		stored[identity] = value
	}
	return fmt.Sprintf("%x", digestOfValue([]any{loaded.key, chartValues(in), in.Release, stored}))
}

// EvaluateEarly evaluates the templates for [spec.Input.Early]. It returns nil if they fail, try a lookup, or generate
// a value. The rendering that needs them then evaluates them itself.
func EvaluateEarly(cache *Cache, in spec.Input, src tree.Tree) *spec.Evaluation {
	in = earlyInput(in, *in.Early)
	// The rendering that takes the result checks its values itself.
	in.Helm.SkipSchema = true
	// New values are dropped, so they need no new RSA keys.
	in.ForComparison = true
	r, err := newRelease(cache, in, src)
	if err != nil {
		return nil
	}

	// Callers note each lookup, and what they note must not depend on timing. The error ends the evaluation.
	refuse := func(lookup.Query) (map[string]any, error) { return nil, errors.ErrUnsupported }
	e, err := r.evaluate(time.Now(), refuse)
	if err != nil || e.sessionWithNewValues != nil || e.probeInterfered {
		return nil
	}
	return &spec.Evaluation{
		Key:           earlyKey(r.loaded, in, r.helm.APIVersions),
		Texts:         e.texts(),
		Asked:         e.observed.askedAPIs,
		UsesGenerated: e.observed.usesGenerated,
	}
}

// takeEarly returns what [release.evaluate] would, if another process has evaluated exactly that; otherwise nil.
func (r *release) takeEarly() *evaluation {
	// An early evaluation has the settings of a first attempt; see [release.evaluateWithRetries].
	isRetry := r.templates != r.chart.templates || r.withoutProbe || r.formerIdentities != nil
	if r.in.TakeEarly == nil || isRetry {
		return nil
	}
	key := earlyKey(r.loaded, r.in, r.helm.APIVersions)
	early := r.in.TakeEarly(key)
	if early == nil || early.Key != key {
		return nil
	}

	e := &evaluation{observed: observationsOf(r), output: map[string]unique.Handle[string]{}}
	e.observed.askedAPIs = early.Asked
	e.observed.usesGenerated = early.UsesGenerated
	for name, text := range early.Texts {
		e.output[name] = unique.Make(text)
	}
	return e
}
