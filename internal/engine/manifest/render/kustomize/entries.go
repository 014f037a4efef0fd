package kustomize

import (
	"bytes"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// entryKind is the kind of path that an entry of a kustomization file contains.
type entryKind int

const (
	fileEntry     entryKind = iota // a file
	manifestEntry                  // a file of manifests, or a kustomization
	folderEntry                    // a kustomization
	pluginEntry                    // a file of plugin settings, a kustomization of them, or the settings themselves
	patchEntry                     // a file, or the patch itself
)

const generatorFields = "configMapGenerator and secretGenerator"

// entryList is the paths and URLs in one field of a kustomization file.
type entryList struct {
	field   string
	kind    entryKind
	entries []string
}

// entriesOf returns everything in a kustomization file that refers to a file or a folder.
func entriesOf(k *types.Kustomization) []entryList {
	var patches, replacements, generated, strategic, values []string
	for _, chart := range k.HelmCharts {
		values = append(values, chart.ValuesFile)
		values = append(values, chart.AdditionalValuesFiles...)
	}
	for _, patch := range append(slices.Clone(k.Patches), k.PatchesJson6902...) {
		patches = append(patches, patch.Path)
	}
	for _, replacement := range k.Replacements {
		replacements = append(replacements, replacement.Path)
	}
	for _, patch := range k.PatchesStrategicMerge {
		strategic = append(strategic, string(patch))
	}
	for _, args := range generatorArgs(k) {
		generated = append(generated, args.EnvSources...)
		for _, file := range args.FileSources {
			generated = append(generated, withoutKey(file))
		}
	}

	return []entryList{
		{"resources", manifestEntry, k.Resources},
		{"components", folderEntry, k.Components},
		{"generators", pluginEntry, k.Generators},
		{"transformers", pluginEntry, k.Transformers},
		{"validators", pluginEntry, k.Validators},
		{"crds", fileEntry, k.Crds},
		{"configurations", fileEntry, k.Configurations},
		{"openapi", fileEntry, []string{k.OpenAPI["path"]}},
		{"patches", fileEntry, patches},
		{"helmCharts", fileEntry, values},
		{"replacements", fileEntry, replacements},
		{"patchesStrategicMerge", patchEntry, strategic},
		{generatorFields, fileEntry, generated},
	}
}

// GeneratorFiles returns the files that the generators in a kustomization file read, and whether these are all.
func GeneratorFiles(text []byte) (entries []string, all bool) {
	k := new(types.Kustomization)
	if object.CheckAliases(text) != nil || k.Unmarshal(text) != nil {
		// The file cannot be parsed, usually because it is still a template. It only reads no file for certain if it
		// mentions no generator.
		return nil, !bytes.Contains(bytes.ToLower(text), []byte("generator"))
	}
	k.FixKustomization()

	for _, list := range entriesOf(k) {
		if list.field == generatorFields {
			entries = list.entries
		}
	}
	// The plugins under generators can read any other file.
	return entries, len(k.Generators) == 0
}

// generatorArgs returns the entries of configMapGenerator and secretGenerator.
func generatorArgs(k *types.Kustomization) []types.GeneratorArgs {
	var all []types.GeneratorArgs
	for _, args := range k.ConfigMapGenerator {
		all = append(all, args.GeneratorArgs)
	}
	for _, args := range k.SecretGenerator {
		all = append(all, args.GeneratorArgs)
	}
	return all
}

// userAtHost matches the beginning of an address such as git@example.org:team/shop.
var userAtHost = regexp.MustCompile(`^[a-z][a-z0-9-]*@`)

// isRemote reports whether kustomize would look for an entry on the network. Files of the source
// take precedence over repositories, because the name of a file may look like the address of a
// user.
func isRemote(fsys fs.FS, entry, target string) bool {
	return isHTTPURL(entry) || (isRepository(entry) && !tree.Exists(fsys, target))
}

// isHTTPURL reports whether an entry begins with http: or https:.
func isHTTPURL(entry string) bool {
	scheme, _, ok := strings.Cut(strings.ToLower(strings.TrimSpace(entry)), ":")
	return ok && (scheme == "http" || scheme == "https")
}

// isRepository reports whether kustomize would interpret an entry as a git repository.
func isRepository(entry string) bool {
	entry = strings.TrimPrefix(strings.ToLower(strings.TrimSpace(entry)), "git::")
	for _, prefix := range []string{"http://", "https://", "ssh://", "file://", "github.com/", "github.com:"} {
		if strings.HasPrefix(entry, prefix) {
			return true
		}
	}
	return userAtHost.MatchString(entry)
}

// pathFields are the fields of built-in plugins that contain paths of files.
var pathFields = []string{"path", "paths", "file", "files", "env", "envs", "targetFilePath", "valuesFile", "additionalValuesFiles",
	"argsFromFile"}

// pluginPaths returns the sorted paths and addresses in the settings of a plugin. field is the key that has the value,
// or its list; empty for the settings as a whole.
func pluginPaths(field string, value any) []string {
	var found []string
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			found = append(found, pluginPaths(key, item)...)
		}
	case []any:
		for _, item := range v {
			found = append(found, pluginPaths(field, item)...)
		}
	case string:
		if slices.Contains(pathFields, field) {
			found = append(found, v)
		}
	}
	slices.Sort(found)
	return found
}

// withoutKey returns the path of an entry of a generator, which can have the form key=path.
func withoutKey(entry string) string {
	if _, after, named := strings.Cut(entry, "="); named {
		return after
	}
	return entry
}
