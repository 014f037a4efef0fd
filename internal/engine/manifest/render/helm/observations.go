package helm

import (
	"maps"
	"reflect"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
)

// observations are all that an evaluation depends on, apart from the chart and its values. The clock is not
// among them, because a template that reads it generates a value.
type observations struct {
	// templates is the form in which the templates were evaluated. withoutProbe means that they got Helm's own
	// .Capabilities, instead of the wrapper that notes which API versions they ask for.
	templates    *rewrittenChart
	withoutProbe bool
	// Of the API versions in helm, only those in askedAPIs count. All its other fields count, even if no template reads
	// them. Finding that out would need a wrapper for .Release, which templates could tell from Helm's own map.
	helm      helmlib.Release
	askedAPIs component.AskedAPIs
	// stored are the generated values that the templates were given, such as passwords. formerIdentities says where
	// calls that have moved find theirs. Both only count with usesGenerated: if a template has needed such a value.
	stored           component.Generated
	formerIdentities map[string]string
	usesGenerated    bool
	// answers are in the order of the lookups.
	answers []answer
}

// answer is what a lookup has found.
type answer struct {
	query lookup.Query
	found digest
}

// observationsOf returns what is known before the templates of a release run.
func observationsOf(r *release) observations {
	o := observations{
		templates:        r.templates,
		withoutProbe:     r.withoutProbe,
		helm:             r.helm,
		stored:           maps.Clone(r.in.Generated),
		formerIdentities: r.formerIdentities,
	}
	o.helm.APIVersions = slices.Clone(r.helm.APIVersions)
	return o
}

// watch returns a lookup that notes the first answer of another one to each query, before a template can change it.
func (o *observations) watch(cluster lookup.Func) lookup.Func {
	noted := map[lookup.Query]bool{}
	return func(query lookup.Query) (map[string]any, error) {
		found, err := cluster.Ask(query)
		if !noted[query] {
			noted[query] = true
			o.answers = append(o.answers, answer{query, digestOfValue(found)})
		}
		return found, err
	}
}

// holdFor reports whether the templates of a release would observe the same, so that their output can be reused.
//
// It repeats the lookups last, and stops at the first other answer. So it makes exactly the lookups that the templates
// would make. That matters because callers note each lookup, to mask its secrets and to detect changed inputs.
func (o *observations) holdFor(r *release) bool {
	helm := r.helm
	if o.askedAPIs.SameIn(helm.APIVersions, o.helm.APIVersions) {
		// The lists only differ in versions that the templates have not asked for, so the comparison below ignores
		// them.
		helm.APIVersions = o.helm.APIVersions
	}
	if o.templates != r.templates || o.withoutProbe != r.withoutProbe || !reflect.DeepEqual(o.helm, helm) {
		return false
	}
	if o.usesGenerated && (!reflect.DeepEqual(o.stored, r.in.Generated) || !maps.Equal(o.formerIdentities, r.formerIdentities)) {
		return false
	}

	for _, known := range o.answers {
		if found, err := r.in.Lookup.Ask(known.query); err != nil || digestOfValue(found) != known.found {
			return false
		}
	}
	return true
}
