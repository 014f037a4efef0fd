package report

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// useKeysOf gives the objects of a state their planned keys. The key of a custom resource can gain or lose its
// namespace, because it follows the manifest. The provider then plans an update of a key that the state lacks.
func (a attributes) useKeysOf(after attributes) {
	// The provider only plans these verbs for an object that it knows from before.
	existing := []overview.Verb{
		overview.TakenOver, overview.Updated, overview.UpdatedOrRecreated,
		overview.Recreated, overview.RanAgain, overview.NotRun,
	}
	for _, key := range slices.Sorted(maps.Keys(after.Changes)) {
		verb := overview.ParseEntry(after.Changes[key]).Verb
		kind, name, _ := strings.Cut(key, "/")
		// An entry that does not change is from an earlier apply, so its object is not new.
		isNew := (verb == overview.Created || verb == overview.Adopted) && after.Changes[key] != a.Changes[key]

		// If target_namespace changes, a key without a namespace names the former object in the state, and a new one in
		// the plan. Give the former one a key with its namespace, so that the report shows its deletion.
		moves := isNew && !strings.Contains(name, "/") && a.objectNamespace() != after.objectNamespace()
		if moves {
			a.rename(key, path.Join(kind, a.objectNamespace(), name))
		} else if a.Changes[key] == "" && slices.Contains(existing, verb) {
			// The object exists, but the state has it under another key.
			a.rename(a.formerKey(key, after), key)
		}
	}
}

// objectNamespace returns the namespace of the objects whose manifests have none.
func (a attributes) objectNamespace() string { return cmp.Or(a.TargetNamespace, a.Namespace) }

// rename gives an object another key, if the state has it.
func (a attributes) rename(former, key string) {
	if a.Objects[former] == "" || a.Changes[former] == "" {
		return
	}

	a.Objects[key] = withNamespaceOf(key, a.Objects[former])
	a.Changes[key] = a.Changes[former]
	delete(a.Objects, former)
	delete(a.Changes, former)
}

// formerKey returns the key under which the state has the object of a planned key; empty if there is none. That key has
// the same kind and name, and is no longer planned. If several have, it prefers the one without a namespace, and then
// the one in the target namespace.
func (a attributes) formerKey(key string, after attributes) string {
	kind, _, _ := strings.Cut(key, "/")
	name := path.Base(key)
	likely := []string{path.Join(kind, name), path.Join(kind, a.objectNamespace(), name)}

	for _, former := range slices.Concat(likely, slices.Sorted(maps.Keys(a.Changes))) {
		sameName := strings.HasPrefix(former, kind+"/") && path.Base(former) == name
		leavesState := a.Objects[former] != "" && a.Changes[former] != "" && after.Changes[former] == ""
		if sameName && leavesState {
			return former
		}
	}
	return ""
}

// withNamespaceOf returns the JSON of an object with the namespace that a key has, or with none. So the report does not
// show a change of that field. A text without metadata stays as it is.
func withNamespaceOf(key, text string) string {
	content, _ := jsonvalue.Object(text).(map[string]any)
	metadata, ok := content["metadata"].(map[string]any)
	if !ok {
		return text
	}

	delete(metadata, "namespace")
	if parts := strings.Split(key, "/"); len(parts) == 3 {
		metadata["namespace"] = parts[1]
	}

	encoded, _ := json.Marshal(content) // It was just decoded.
	return string(encoded)
}
