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

// fieldTest compares the keywords of one field in two schemas, without those of its parts.
type fieldTest func(before, after map[string]any) bool

// isHarmless reports whether a new schema certainly prunes no stored value and, if validates is set, finds no new
// violation. The changes alone do not prove that: an added field can give a type to values that had none.
func isHarmless(before, after map[string]any, changes crd.Changes, validates bool) bool {
	if !validates {
		anyKeywords := fieldTest(func(_, _ map[string]any) bool { return true })
		return anyKeywords.holds(before, after, false)
	}
	if len(changes.Stricter)+len(changes.Defaults) != 0 {
		return false
	}
	return sameHeader(before, after) && fieldTest(onlyRelaxes).holds(before, after, false)
}

// holds reports whether all fields of a schema stay and pass the test, and no stored value gets its first
// schema. keepsUnknown means that the field keeps unknown keys, which the items of a list inherit.
func (test fieldTest) holds(before, after map[string]any, keepsUnknown bool) bool {
	if before == nil || after == nil {
		return false
	}
	if !sameKeywords(before, after, preservesUnknown, embedsResource) || !test(before, after) {
		return false
	}
	keepsUnknown = keepsUnknown || before[preservesUnknown] == true
	was := jsonvalue.MapIn(before, "properties")
	is := jsonvalue.MapIn(after, "properties")
	acceptedAnyKey := keepsUnknown || before["additionalProperties"] != nil
	if len(is) > len(was) && acceptedAnyKey {
		return false
	}
	for name := range was {
		if !test.holds(jsonvalue.MapIn(was, name), jsonvalue.MapIn(is, name), false) {
			return false
		}
	}
	for keyword, inherited := range map[string]bool{"items": keepsUnknown, "additionalProperties": false} {
		if sameKeywords(before, after, keyword) {
			continue
		}
		if !test.holds(jsonvalue.MapIn(before, keyword), jsonvalue.MapIn(after, keyword), inherited) {
			return false
		}
	}
	return true
}

var (
	// comparedElsewhere are the parts of a field, and the keywords that [crd.Compare] judges in full.
	comparedElsewhere = []string{
		"properties", "items", "additionalProperties", "required", "enum", "maxLength", "maxItems", "maxProperties",
	}
	// removable are the keywords that do nothing but refuse values.
	removable = []string{
		"pattern", "minimum", "maximum", "multipleOf", "minLength", "minItems", "minProperties",
		"x-kubernetes-validations",
	}
)

// onlyRelaxes reports whether a field differs only in ways that are known to be harmless. Any other keyword
// leaves a doubt, including those of later versions of Kubernetes.
func onlyRelaxes(before, after map[string]any) bool {
	for _, keyword := range slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after)) {
		removed := after[keyword] == nil && slices.Contains(removable, keyword)
		if !removed && !slices.Contains(comparedElsewhere, keyword) && !sameKeywords(before, after, keyword) {
			return false
		}
	}
	return before[embedsResource] != true || sameHeader(before, after)
}

// sameHeader compares the fields that a resource has even if its schema does not name them.
func sameHeader(before, after map[string]any) bool {
	was := jsonvalue.MapIn(before, "properties")
	is := jsonvalue.MapIn(after, "properties")
	return sameKeywords(was, is, "apiVersion", "kind", "metadata")
}

func sameKeywords(before, after map[string]any, keywords ...string) bool {
	return !slices.ContainsFunc(keywords, func(keyword string) bool {
		return !equality.Semantic.DeepEqual(before[keyword], after[keyword])
	})
}
