package spec

import (
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Next says what the caller will probably ask of a chart after this rendering. If the templates turn out to be slow,
// another process evaluates them for that in the meantime. No output depends on it.
type Next struct {
	// UnusedValues means the search for values without effect. Otherwise, it is the rendering of another revision.
	UnusedValues bool
	Revision     int
	IsInstall    bool
	// SlowAfter is the time from which the evaluation of a tiny chart counts as slow. Package sandbox sets it.
	SlowAfter time.Duration
}

// Early describes an early evaluation of a chart, by what differs from the rendering that asks for it.
type Early struct {
	// Key is a digest of the chart, its values, the release and the stored generated values.
	Key     string
	Release Release
	// Without are the paths of the values to leave out.
	Without [][]string
}

// Evaluation is the result of an early evaluation, which has neither made a lookup nor generated a value.
type Evaluation struct {
	// Key is like [Early.Key], for what was really evaluated.
	Key string
	// Texts are the output of each template.
	Texts map[string]string
	Asked component.AskedAPIs
	// UsesGenerated means that a template has needed a stored value.
	UsesGenerated bool
}
