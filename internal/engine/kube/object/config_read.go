package object

import (
	"cmp"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ConfigRead is what pods read of a ConfigMap or Secret: some of its keys, or all if there are none.
type ConfigRead struct {
	Kind, Name string
	Keys       []string
	// Volume is the name of the volume; empty for variables.
	Volume   string
	Optional bool
}

// IsConfig reports whether an object is a ConfigMap or a Secret.
func IsConfig(id ID) bool {
	return id.Group == "" && (id.Kind == "ConfigMap" || id.Kind == "Secret")
}

// ConfigReadBy returns the ConfigMaps and Secrets that the spec of a pod reads, in its volumes and in the
// environment of its containers.
func ConfigReadBy(pod map[string]any) []ConfigRead {
	var all []ConfigRead
	// mounted is the name of the volume that note is called for; empty for variables.
	var mounted string
	note := func(parent map[string]any) { all = append(all, configReadsIn(parent, mounted)...) }

	jsonvalue.EachMap(pod["volumes"], func(volume map[string]any) {
		mounted, _ = volume["name"].(string)
		note(volume)
		if projected, ok := volume["projected"].(map[string]any); ok {
			jsonvalue.EachMap(projected["sources"], note)
		}
	})

	mounted = ""
	for _, containers := range []string{"initContainers", "containers"} {
		jsonvalue.EachMap(pod[containers], func(container map[string]any) {
			jsonvalue.EachMap(container["envFrom"], note)
			jsonvalue.EachMap(container["env"], func(variable map[string]any) {
				if from, ok := variable["valueFrom"].(map[string]any); ok {
					note(from)
				}
			})
		})
	}
	return all
}

// readBy says which fields of volumes and variables refer to a ConfigMap or a Secret.
var readBy = map[string]string{
	"configMap": "ConfigMap", "configMapRef": "ConfigMap", "configMapKeyRef": "ConfigMap",
	"secret": "Secret", "secretRef": "Secret", "secretKeyRef": "Secret",
}

// configReadsIn returns what a volume or a variable reads.
func configReadsIn(parent map[string]any, volume string) []ConfigRead {
	var found []ConfigRead
	for field, kind := range readBy {
		from, ok := parent[field].(map[string]any)
		if !ok {
			continue
		}
		read := ConfigRead{Kind: kind, Volume: volume, Optional: from["optional"] == true}
		read.Name, _ = cmp.Or(from["name"], from["secretName"]).(string) // Only a volume of type secret says secretName.

		// A variable reads one key, and a volume may choose several.
		if key, ok := from["key"].(string); ok {
			read.Keys = []string{key}
		}
		jsonvalue.EachMap(from["items"], func(item map[string]any) {
			key, _ := item["key"].(string)
			read.Keys = append(read.Keys, key)
		})
		found = append(found, read)
	}
	return found
}
