package object

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// DropOverriddenVariables removes the entries of env that a later one overrides. The kubelet takes the last entry
// of a name, but server-side apply refuses such a list.
func DropOverriddenVariables(obj *unstructured.Unstructured) {
	pointer, hasPods := PodTemplateAt(obj.GroupVersionKind().GroupKind())
	if !hasPods {
		return
	}

	for _, list := range []string{"containers", "initContainers"} {
		containers, _ := jsonvalue.ValueAt(obj.Object, pointer+"/spec/"+list)
		for _, item := range jsonvalue.Items(containers) {
			container, _ := item.(map[string]any)
			if env, ok := container["env"].([]any); ok {
				container["env"] = withoutOverridden(env)
			}
		}
	}
}

func withoutOverridden(env []any) []any {
	last := map[string]int{}
	for i, entry := range env {
		last[LeafText(jsonvalue.At(entry, "name"))] = i
	}

	kept := make([]any, 0, len(env))
	for i, entry := range env {
		name, _ := jsonvalue.At(entry, "name").(string)
		if name == "" || !isOverridden(name, env[i:last[name]+1]) {
			kept = append(kept, entry)
		}
	}
	return kept
}

// isOverridden reports whether the first of some entries has no effect. They end with the last entry of its name.
func isOverridden(name string, entries []any) bool {
	differs := func(entry any) bool { return !reflect.DeepEqual(entry, entries[0]) }
	if !slices.ContainsFunc(entries, differs) {
		return false // It is the last entry, or has equal neighbours, of which the request sends only one.
	}

	// An optional reference falls back to the entry before it.
	sources, _ := jsonvalue.At(entries[len(entries)-1], "valueFrom").(map[string]any)
	for _, source := range sources {
		if jsonvalue.At(source, "optional") == true {
			return false
		}
	}

	return !slices.ContainsFunc(entries[1:], func(entry any) bool {
		return strings.Contains(LeafText(jsonvalue.At(entry, "value")), "$("+name+")")
	})
}
