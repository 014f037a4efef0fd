package trial

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFewest(t *testing.T) {
	needs := func(needed ...string) func([]string) bool {
		return func(apis []string) bool {
			return !slices.ContainsFunc(needed, func(api string) bool { return !slices.Contains(apis, api) })
		}
	}
	var many []string
	for i := range maxSuspects + 2 {
		many = append(many, fmt.Sprint("group", i, "/v1"))
	}
	for name, c := range map[string]struct {
		apis      []string
		areEnough func([]string) bool
		want      []string
	}{
		"only the version that the chart needs stays": {[]string{"a/v1", "b/v1", "c/v1"}, needs("b/v1"), []string{"b/v1"}},
		"a group and its kind both stay":              {[]string{"a/v1", "a/v1/Kind", "b/v1"}, needs("a/v1", "a/v1/Kind"), []string{"a/v1", "a/v1/Kind"}},
		"of two that each suffice, one stays": {
			[]string{"a/v1", "a/v2"}, func(apis []string) bool { return len(apis) > 0 }, []string{"a/v2"},
		},
		"the advice is never empty":              {[]string{"a/v1", "b/v1"}, needs(), []string{"b/v1"}},
		"versions beyond the limit stay untried": {many, needs(many[0]), slices.Concat(many[:1], many[maxSuspects:])},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, fewestAPIs(c.apis, c.areEnough)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
