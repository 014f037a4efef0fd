package judge

import "testing"

func TestReferencesOfDetails(t *testing.T) {
	referring := func(reference, after, finding string) story {
		return story{
			changes: updated, details: "KEY\n  .a:\n    - old\n    + new\n  .b: as shown for " + reference, writes: "u",
			before: `a: "old\n", b: "old\n"`, after: `a: "new\n", b: "` + after + `\n"`, finding: finding,
		}
	}
	play(t, "ConfigMap/shop/settings", map[string]story{
		"both fields change alike":  referring("KEY at .a", "new", ""),
		"the second one differs":    referring("KEY at .a", "other", `.b is "other\n", but details says`),
		"the path is not shown":     referring("KEY", "new", "cannot be read"),
		"the object is not printed": referring("ConfigMap/shop/other at .a", "new", "cannot be read"),
	})
}
