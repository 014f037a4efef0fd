package desired

import (
	"reflect"
	"slices"
)

// WithQuestionsOf returns a trace that also has the lookups, downloads and API versions that another rendering has
// asked for. It is for a plan that rests on both renderings.
func (t Trace) WithQuestionsOf(other Trace) Trace {
	t.Calls = withMissing(t.Calls, other.Calls)
	t.Queries = withMissing(t.Queries, other.Queries)
	t.Asked = t.Asked.Union(other.Asked)
	return t
}

// withMissing returns a copy of a list, followed by the further items that it lacks.
func withMissing[T any](list, further []T) []T {
	all := slices.Clone(list)
	for _, item := range further {
		if !slices.ContainsFunc(list, func(known T) bool { return reflect.DeepEqual(known, item) }) {
			all = append(all, item)
		}
	}
	return all
}
