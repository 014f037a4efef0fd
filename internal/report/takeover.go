package report

import (
	"encoding/json"
	"path"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// useKeysOf gives the objects of an imported Helm release their planned keys. The key of a custom resource can
// gain or lose its namespace, because only the plan knows the CRDs of subcharts.
func (a attributes) useKeysOf(after attributes) {
	for key, entry := range after.Changes {
		verb := overview.ParseEntry(entry).Verb
		existed := verb == overview.TakenOver || verb == overview.Updated || verb == overview.UpdatedOrRecreated || verb == overview.Recreated
		if !existed || a.Changes[key] != "" {
			continue
		}
		kind, _, _ := strings.Cut(key, "/")
		for _, former := range []string{path.Join(kind, path.Base(key)), path.Join(kind, a.Namespace, path.Base(key))} {
			if a.Objects[former] != "" && after.Changes[former] == "" {
				a.Objects[key], a.Changes[key] = withNamespaceOf(key, a.Objects[former]), a.Changes[former]
				delete(a.Objects, former)
				delete(a.Changes, former)
				break
			}
		}
	}
}

// withNamespaceOf returns the text of an object with the namespace that a key has.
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
