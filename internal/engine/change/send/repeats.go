package send

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// dropRepeats removes each item that exactly repeats the one before it from the lists whose keys a refusal calls
// duplicate. Helpers of charts often write a variable twice. It reports whether it has removed any. As with
// [Convert], the change gets a copy of its object.
func dropRepeats(change *decide.Change, refusal string) (dropped bool) {
	if !isSentByApply(change) {
		return false
	}

	// Start from the manifest with all its items. So the lists from earlier refusals have to be selected again.
	want := *change.AsPlanned()
	known := change.Repeated.Lists()
	want.Repeated = jsonvalue.RepeatsIn(want.Object.Object, func(list string) bool {
		refused := cluster.RefusesDuplicates(refusal, list) && !ignoresByIndex(want.Ignored, list)
		return refused || slices.Contains(known, list)
	})
	if len(want.Repeated) <= len(change.Repeated) {
		// Nothing new was found, so another request would get the same refusal.
		return false
	}

	want.Object = &unstructured.Unstructured{Object: want.Repeated.Drop(want.Object.Object)}
	change.Want = &want
	return true
}

// mayRepeat reports whether a manifest has repeated items that [dropRepeats] might remove. It needs no schema.
func mayRepeat(change *decide.Change) bool {
	anyList := func(string) bool { return true }
	return isSentByApply(change) && len(jsonvalue.RepeatsIn(change.Object.Object, anyList)) > 0
}

// isSentByApply reports whether an object is created and updated with server-side apply. Other requests accept
// duplicates.
func isSentByApply(change *decide.Change) bool {
	return !change.IsPatch() &&
		change.Policies.Update != component.UpdateReplace &&
		change.Policies.Update != component.UpdateRecreate
}

// ignoresByIndex reports whether a pattern of ignore_fields selects an item of a list by its index. Such a list has
// to keep its repeated items. Otherwise, the later items would move up, and the pattern would ignore the wrong one.
func ignoresByIndex(patterns []string, list string) bool {
	tokens := strings.Split(list, "/")
	matches := func(part, token string) bool { return part == "*" || part == token }
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		parts := strings.Split(pattern, "/")
		// The pattern leads into the list, and has something else than * in the place of the index.
		hasIndex := len(parts) > len(tokens) && parts[len(tokens)] != "*"
		return hasIndex && slices.EqualFunc(parts[:len(tokens)], tokens, matches)
	})
}
