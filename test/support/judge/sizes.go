package judge

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// nameOfSize matches what an overview calls a request or a limit.
var nameOfSize = regexp.MustCompile(`(^|\.resources\.)(limits|requests)\.`)

// checkSize checks a name and values such as "limits.memory" and "8Gi -> 2Gi". The overview does not name the
// container, so one of them must have both values.
func (t *trial) checkSize(c *component, id ID, name, values string) {
	object, ok := t.read(id)
	if !ok {
		return
	}
	before, after, _ := strings.Cut(values, " -> ")
	claim := field{id: id, before: side{value: before, absent: before == absentBefore}, after: side{value: after, absent: after == absentAfter}}
	for _, path := range pathsEndingIn(object, "."+name) {
		claim.path = path
		attempt := trial{plan: t.plan, cluster: t.cluster}
		attempt.checkOldValue(c, claim, object)
		attempt.checkField(c, claim, object)
		if len(attempt.Findings) == 0 {
			t.Add(attempt.Verdict)
			return
		}
	}
	t.report(noException, "the overview says %q about %s, but it has other sizes", name+" "+values, id)
}

// pathsEndingIn returns the paths of an object that end in some fields. If it has none, as a hook that is deleted
// again, the fields stand for the path.
func pathsEndingIn(object States, fields string) (paths []string) {
	for _, state := range []*unstructured.Unstructured{object.Before, object.After} {
		if state != nil {
			paths = append(paths, pathsBelow(".spec", state.Object["spec"])...)
		}
	}
	paths = slices.DeleteFunc(paths, func(path string) bool { return !strings.HasSuffix(itemOfPath.ReplaceAllString(path, ""), fields) })
	if len(paths) == 0 {
		return []string{fields}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// pathsBelow returns the paths of all texts, numbers and booleans in a value.
func pathsBelow(path string, value any) (paths []string) {
	switch value := value.(type) {
	case map[string]any:
		for name, child := range value {
			paths = append(paths, pathsBelow(path+"."+name, child)...)
		}
	case []any:
		for i, item := range value {
			var name any = i
			if fields, _ := item.(map[string]any); fields["name"] != nil {
				name = fields["name"]
			}
			paths = append(paths, pathsBelow(fmt.Sprintf("%s[%v]", path, name), item)...)
		}
	default:
		return []string{path}
	}
	return paths
}
