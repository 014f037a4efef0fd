package provider

import (
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// objectListAttribute is for the plans that have no "details": a destroy, a replacement, an import and -refresh-only.
// No update changes it, so no other plan prints it. Only the refresh and [prepareState] set it. They must agree,
// because an apply reads the refreshed state again.
const objectListAttribute = "object_list"

// refreshedObjectList returns "object_list" for the attribute "changes" that a refresh has just set.
func refreshedObjectList(changes types.Map) types.List {
	elements := []attr.Value{}
	for _, line := range objectList(values.TextsIfAllKnown(changes)) {
		elements = append(elements, types.StringValue(line))
	}
	return types.ListValueMust(types.StringType, elements)
}

// plannedObjectList returns "object_list" for a plan, which never changes it. state is nil for a create.
func plannedObjectList(state *componentModel) types.List {
	if state == nil {
		return types.ListNull(types.StringType)
	}
	return state.ObjectList
}

// objectList returns the sorted keys of the objects that belong to a component, each with its drift. Unlike the attribute
// "objects", the entries include those that are only kept for running pods, which a destroy deletes, too.
func objectList(entries map[string]string) []string {
	lines := []string{}
	for key, entry := range entries {
		switch verb := overview.ParseEntry(entry).Verb; verb {
		case overview.WaitedFor, overview.KeptAbsent, overview.Present:
			// The object is somebody else's, or should not exist.
		case overview.Drifted, overview.Missing:
			lines = append(lines, key+": "+verb.Finding())
		default:
			lines = append(lines, key)
		}
	}

	hashed := redact.HashedNames{}
	hashed.Add(maps.Keys(entries))
	for i, line := range lines {
		lines[i] = hashed.Hide(line)
	}
	slices.Sort(lines)
	return lines
}
