package kustomize

import (
	"bytes"
	"encoding/json"
	"strings"

	"sigs.k8s.io/kustomize/api/provider"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
)

// localEntries adds "./" to every entry of a kustomization file that refers to a file or a folder.
// Kustomize runs git to clone everything that looks like the address of a repository, but no
// address begins with "./". The function parses the file like kustomize does, so that it finds
// every notation. It does not change a file that cannot be parsed, because kustomize rejects it,
// too.
func localEntries(text []byte) []byte {
	var k types.Kustomization
	if err := k.Unmarshal(text); err != nil {
		return text
	}
	k.FixKustomization()

	for _, entries := range [][]string{k.Resources, k.Components} {
		for i, entry := range entries {
			entries[i] = localEntry(entry)
		}
	}
	for _, entries := range [][]string{k.Generators, k.Transformers, k.Validators} {
		for i, entry := range entries {
			if !isInline(entry) {
				entries[i] = localEntry(entry)
			}
		}
	}

	local, err := json.Marshal(k)
	if err != nil {
		return text
	}
	if bare, _ := json.Marshal(types.Kustomization{TypeMeta: k.TypeMeta}); bytes.Equal(local, bare) {
		// Kustomize accepts "resources: []", but refuses a file without any field, and the encoding drops empty lists.
		// Such a file has no entry that could be cloned.
		return text
	}
	return local
}

// localEntry makes an entry begin with "./". One that is empty or begins with "../" cannot look like a repository, and
// stays as it is.
func localEntry(entry string) string {
	if entry == "" || strings.HasPrefix(entry, "../") {
		return entry
	}
	return "./" + strings.TrimPrefix(entry, "./")
}

var resources = resmap.NewFactory(provider.NewDefaultDepProvider().GetResourceFactory())

// isInline reports whether kustomize interprets an entry of a list of plugins as their settings,
// and not as a path.
func isInline(entry string) bool {
	_, err := resources.NewResMapFromBytes([]byte(entry))
	return err == nil
}
