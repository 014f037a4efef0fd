package object

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ConfigRead is what pods read of a ConfigMap or Secret: some of its keys, or all if there are none.
type ConfigRead struct {
	Kind, Name string
	Keys       []string
	// Paths are the files that a volume gives to Keys, in the same order.
	Paths []string
	// Volume is the name of the volume; empty for variables.
	Volume   string
	Optional bool
}

// Includes reports whether pods read the entry with a key.
func (r ConfigRead) Includes(key string) bool {
	return len(r.Keys) == 0 || slices.Contains(r.Keys, key)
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
			file, _ := item["path"].(string)
			read.Keys = append(read.Keys, key)
			read.Paths = append(read.Paths, file)
		})
		found = append(found, read)
	}
	return found
}

// ConfigReadAtStart returns what the pods of a workload read only when a container starts: variables, and files that
// are mounted with subPath. The kubelet updates all other files while the container runs.
func ConfigReadAtStart(workload *unstructured.Unstructured) (reads []ConfigRead) {
	pod := podSpecOf(workload)
	var mounts []map[string]any
	for _, containers := range []string{"initContainers", "containers"} {
		jsonvalue.EachMap(pod[containers], func(container map[string]any) {
			jsonvalue.EachMap(container["volumeMounts"], func(mount map[string]any) { mounts = append(mounts, mount) })
		})
	}

	for _, read := range ConfigReadBy(pod) {
		if read.Volume == "" {
			reads = append(reads, read)
			continue
		}
		for _, mount := range mounts {
			if part, ok := read.subPathOf(mount); ok {
				reads = append(reads, part)
			}
		}
	}
	return reads
}

// subPathOf returns the part of a volume's read that a mount shows. ok is false if the mount has no subPath, or shows
// nothing of the read.
func (r ConfigRead) subPathOf(mount map[string]any) (part ConfigRead, ok bool) {
	subPath, _ := mount["subPath"].(string)
	expression, _ := mount["subPathExpr"].(string)
	if mount["name"] != r.Volume || subPath+expression == "" {
		return r, false
	}

	subPath = path.Clean(subPath)
	if subPath == "." {
		return r, true // An expression can name any file.
	}

	part = r
	part.Keys = nil
	part.Paths = nil
	if len(r.Keys) == 0 {
		part.Keys = []string{subPath} // Without items, each file has the name of its key.
	}
	for i, file := range r.Paths {
		if strings.HasPrefix(path.Clean(file)+"/", subPath+"/") {
			part.Keys = append(part.Keys, r.Keys[i])
		}
	}
	return part, len(part.Keys) > 0
}
