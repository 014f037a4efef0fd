package crd

import (
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Serves reports whether a CustomResourceDefinition serves a version.
func Serves(crd *unstructured.Unstructured, version string) bool {
	return slices.Contains(servedVersions(crd), version)
}

// StorageVersion returns the version in which the API server writes the instances of a CRD.
func StorageVersion(crd *unstructured.Unstructured) string {
	for name, version := range Versions(crd) {
		if version["storage"] == true {
			return name
		}
	}
	return ""
}

// ReadVersion returns the version in which to read the instances of a CRD. That is the storage version, which needs no
// conversion, or else the first served one. It is empty if none is served.
func ReadVersion(crd *unstructured.Unstructured) string {
	served := servedVersions(crd)
	storage := StorageVersion(crd)
	switch {
	case slices.Contains(served, storage):
		return storage
	case len(served) > 0:
		return served[0]
	}
	return ""
}

// DroppedVersions returns the versions in status.storedVersions of a live CRD that a manifest lacks.
// The API server refuses such a manifest.
func DroppedVersions(live, manifest *unstructured.Unstructured) []string {
	stored, _, _ := unstructured.NestedStringSlice(live.Object, "status", "storedVersions")
	inManifest := Versions(manifest)
	return slices.DeleteFunc(stored, func(version string) bool { return inManifest[version] != nil })
}

// MigrationCommands returns the kubectl commands that move all instances of a live CRD to a version that the manifest
// has, too. Afterwards, the manifest may drop the other versions. It returns nil if there is no such version.
func MigrationCommands(live, manifest *unstructured.Unstructured) []string {
	inLive := Versions(live)
	inManifest := Versions(manifest)
	storage := StorageVersion(live)

	// The present storage version is the best target, because the CRD's spec need not be patched for it.
	candidates := slices.Concat([]string{storage, StorageVersion(manifest)}, servedVersions(manifest))
	isInBoth := func(version string) bool { return inLive[version] != nil && inManifest[version] != nil }
	at := slices.IndexFunc(candidates, isInBoth)
	if at < 0 {
		return nil
	}

	name := live.GetName()
	target := candidates[at]
	var commands []string
	if target != storage {
		commands = append(commands, "kubectl patch crd "+name+" --type=json --patch='"+storagePatch(live, target)+"'")
	}
	// Writing each instance again stores it in the target version. Then the other versions leave storedVersions.
	return append(commands,
		"kubectl get "+name+" --all-namespaces --output=json | kubectl replace --validate=false --filename=-",
		"kubectl patch crd "+name+` --subresource=status --type=merge --patch='{"status":{"storedVersions":["`+target+`"]}}'`)
}

// storagePatch returns the JSON patch that makes a version the storage version. It also switches the former one off,
// because a CRD must have exactly one.
func storagePatch(live *unstructured.Unstructured, target string) string {
	list, _, _ := unstructured.NestedFieldNoCopy(live.Object, "spec", "versions")
	entries, _ := list.([]any)

	var operations []map[string]any
	for i, entry := range entries {
		version, _ := entry.(map[string]any)
		isTarget := version["name"] == target
		if version["storage"] == true || isTarget {
			path := "/spec/versions/" + strconv.Itoa(i) + "/storage"
			operations = append(operations, map[string]any{"op": "add", "path": path, "value": isTarget})
		}
	}
	return jsonText(operations)
}
