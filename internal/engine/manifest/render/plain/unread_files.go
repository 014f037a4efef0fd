package plain

import (
	"bytes"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// unreadFiles returns the files that may have other objects than the deployed ones, so that a plan can refuse to remove
// these objects. It also returns the notes of all files: those in noted, and one for a manifest that was passed over.
func unreadFiles(
	src tree.Tree, files []string, noted map[string][]string, manifests []object.Manifest,
) (unread []spec.UnreadFile, notes []string) {
	deployed := map[string][]object.ID{}
	for _, manifest := range manifests {
		deployed[manifest.Origin.File] = append(deployed[manifest.Origin.File], manifest.ID())
	}

	for _, file := range files {
		notes = append(notes, noted[file]...)
		if !object.IsManifestFile(file) && file != src.File {
			continue // Another ending, as in a.json.off, is a way to remove objects.
		}

		name := src.Origin(file).File
		found := examine(src, file, len(noted[file]) > 0, deployed[name])
		if len(found.Objects) == 0 && found.Text == "" {
			continue
		}

		found.Problem = strings.Join(noted[file], " ")
		if found.Problem == "" {
			found.Problem = name + " is not valid JSON in UTF-8, or has an object without apiVersion or kind."
			// A file such as package.json is no manifest, and need not be valid.
			isManifest := func(r spec.Remains) bool { return r.Name != "" || r.BeginsLike(nil) }
			if slices.ContainsFunc(found.Objects, isManifest) {
				notes = append(notes, found.Problem+" That object is not deployed.")
			}
		}
		unread = append(unread, found)
	}
	return unread, notes
}

// examine returns what a file shows of other objects than the deployed ones. hasNote says that the rendering has left
// out the file or some of its text.
func examine(src tree.Tree, file string, hasNote bool, deployed []object.ID) (found spec.UnreadFile) {
	saved, err := fs.ReadFile(src.FS, file)
	// UTF-16 that is cut off cannot be decoded. Without its zeros, it still shows kinds and names.
	text := bytes.ToValidUTF8(bytes.ReplaceAll(object.UTF8(saved), []byte{0}, nil), nil)
	isGarbage := len(text) == 0 && len(object.UTF8(saved)) > 0
	isReadInPart := hasNote && len(deployed) > 0
	if err != nil || isGarbage || isReadInPart {
		// What is lost has no names to search for.
		return spec.UnreadFile{Objects: []spec.Remains{{}}}
	}

	objects, hasSyntaxError := remainsInJSON(text)
	switch {
	case !hasSyntaxError:
		// The text is JSON, whatever the file is called.
	case !strings.EqualFold(path.Ext(file), ".json"):
		if hasNote {
			objects = remainsInYAML(string(text))
		}
	case len(deployed) > 0 && !lacksQuote(text):
		// The parser of YAML has accepted the text, as with a comma too many. But it would read a value that has lost
		// a quote as another name or kind.
	case bytes.Contains(text, []byte("apiVersion")):
		found.Text = string(text)
	}

	found.Objects = slices.DeleteFunc(objects, func(r spec.Remains) bool {
		return slices.ContainsFunc(deployed, func(id object.ID) bool { return id.Kind == r.Kind && id.Name == r.Name })
	})
	return found
}

var escapes = strings.NewReplacer(`\\`, "", `\"`, "")

// lacksQuote reports whether the quotes of a text in JSON do not come in pairs.
func lacksQuote(text []byte) bool { return strings.Count(escapes.Replace(string(text)), `"`)%2 == 1 }
