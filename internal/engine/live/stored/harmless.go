package stored

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

const (
	preservesUnknown = "x-kubernetes-preserve-unknown-fields"
	embedsResource   = "x-kubernetes-embedded-resource"
)

// fieldTest compares the keywords of one field in two schemas, such as "type" or "pattern". It does not look at the
// fields and items inside it.
type fieldTest func(before, after map[string]any) bool

// isHarmless reports whether the new schema of a CRD version certainly prunes no stored value, so that no object
// needs to be read. If validates is set, it must not make an object invalid either. changes lists the differences
// of the two schemas, but does not prove that alone: an added field can give a type to values that had none.
func isHarmless(before, after map[string]any, changes crd.Changes, validates bool) bool {
	if !validates {
		// Only pruning matters, which holdsForAllFields checks by itself.
		anyKeywords := fieldTest(func(_, _ map[string]any) bool { return true })
		return anyKeywords.holdsForAllFields(before, after, false)
	}

	// A new default counts, too, because the stored objects get it before they are validated.
	if len(changes.Stricter)+len(changes.Defaults) != 0 {
		return false
	}
	return sameHeader(before, after) && fieldTest(onlyRelaxes).holdsForAllFields(before, after, false)
}

// holdsForAllFields reports whether a field and all fields inside it stay in the new schema, and pass the test. It is
// also false if a stored value may get its first schema, which could prune it. keepsUnknown is true for the items
// of a list with x-kubernetes-preserve-unknown-fields, which inherit that.
func (test fieldTest) holdsForAllFields(before, after map[string]any, keepsUnknown bool) bool {
	if before == nil || after == nil {
		// One side has no schema for the field, as when it is removed.
		return false
	}
	// These two keywords decide which keys without a schema are kept.
	if !sameKeywords(before, after, preservesUnknown, embedsResource) || !test(before, after) {
		return false
	}

	keepsUnknown = keepsUnknown || before[preservesUnknown] == true
	was := jsonvalue.MapIn(before, "properties")
	is := jsonvalue.MapIn(after, "properties")
	// A new property is harmless, unless objects could already store any value under its name.
	acceptedAnyKey := keepsUnknown || before["additionalProperties"] != nil
	if len(is) > len(was) && acceptedAnyKey {
		return false
	}

	for name := range was {
		if !test.holdsForAllFields(jsonvalue.MapIn(was, name), jsonvalue.MapIn(is, name), false) {
			return false
		}
	}

	// The same goes for the items of a list and the values of a map. Only the former inherit keepsUnknown.
	for keyword, inherited := range map[string]bool{"items": keepsUnknown, "additionalProperties": false} {
		if sameKeywords(before, after, keyword) {
			// It is unchanged, or absent from both.
			continue
		}
		if !test.holdsForAllFields(jsonvalue.MapIn(before, keyword), jsonvalue.MapIn(after, keyword), inherited) {
			return false
		}
	}
	return true
}

var (
	// comparedElsewhere are the keywords that holdsForAllFields descends into, and those that [crd.Compare]
	// judges in full.
	comparedElsewhere = []string{
		"properties", "items", "additionalProperties", "required", "enum", "maxLength", "maxItems", "maxProperties",
	}
	// removable are the keywords that do nothing but refuse values, so that their removal is harmless.
	removable = []string{
		"pattern", "minimum", "maximum", "multipleOf", "minLength", "minItems", "minProperties",
		"x-kubernetes-validations",
	}
)

// onlyRelaxes reports whether a field differs only in ways that are known to be harmless. A change of any other
// keyword may not be, and that includes the keywords of later versions of Kubernetes.
func onlyRelaxes(before, after map[string]any) bool {
	for _, keyword := range slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after)) {
		removed := after[keyword] == nil && slices.Contains(removable, keyword)
		if !removed && !slices.Contains(comparedElsewhere, keyword) && !sameKeywords(before, after, keyword) {
			return false
		}
	}

	// An embedded resource has apiVersion, kind and metadata, just as the whole object has.
	return before[embedsResource] != true || sameHeader(before, after)
}

// sameHeader reports whether two schemas of a resource say the same about apiVersion, kind and metadata. Objects have
// these fields even if the schema does not name them, so adding one can make objects invalid.
func sameHeader(before, after map[string]any) bool {
	was := jsonvalue.MapIn(before, "properties")
	is := jsonvalue.MapIn(after, "properties")
	return sameKeywords(was, is, "apiVersion", "kind", "metadata")
}

// sameKeywords reports whether each of the keywords has the same value in both schemas, or is absent from both.
func sameKeywords(before, after map[string]any, keywords ...string) bool {
	return !slices.ContainsFunc(keywords, func(keyword string) bool {
		return !equality.Semantic.DeepEqual(before[keyword], after[keyword])
	})
}
