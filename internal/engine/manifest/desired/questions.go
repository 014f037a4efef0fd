package desired

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

// Questions finds the API versions that a source's templates ask for in .Capabilities, and that another resource of
// the run could still install. It is safe for concurrent use.
type Questions struct {
	// mentioned returns the API versions that occur in the source's text. They are the best guess if templates search
	// the whole list of API versions, where a rendering cannot observe what they look for.
	mentioned func() []string
}

// customAPI matches an API version with a dot in its group, and perhaps a kind: monitoring.coreos.com/v1/PodMonitor.
var customAPI = regexp.MustCompile(`[a-z0-9-]+(?:\.[a-z0-9-]+)+/v\d[a-z0-9]*(?:/[A-Z]\w*)?`)

// maxUnpacked is how many bytes of a packed subchart are searched.
const maxUnpacked = 32 << 20

// QuestionsOf prepares the search for API versions in a source and its values. It reads no file yet.
func QuestionsOf(in sandbox.Input) Questions {
	return Questions{mentioned: sync.OnceValue(func() []string { return mentionedAPIs(in) })}
}

// Unserved returns the sorted API versions that templates ask for in vain. It leaves out the groups of Kubernetes, and
// texts that are no API version: a template can compute these from a secret.
func (q Questions) Unserved(asked component.AskedAPIs, served []string) []string {
	apis := slices.Clone(asked.Names)
	if asked.All {
		// The templates have used the list as a whole, for example in a range.
		apis = append(apis, q.mentioned()...)
	}

	slices.Sort(apis)
	return slices.DeleteFunc(slices.Compact(apis), func(api string) bool {
		return !isCustom(api) || customAPI.FindString(api) != api || slices.Contains(served, api)
	})
}

// AsksForCustomAPIs reports whether a CRD or an APIService can change the answers that templates get.
func AsksForCustomAPIs(asked component.AskedAPIs) bool {
	return asked.All || slices.ContainsFunc(asked.Names, isCustom)
}

// isCustom reports whether an API version belongs to a group that Kubernetes itself does not have.
func isCustom(api string) bool {
	group, _, grouped := strings.Cut(api, "/")
	return grouped && strings.Contains(group, ".") && !object.IsBuiltin(group)
}

// IsOfOpenShift reports whether an API version is one with which charts recognize OpenShift.
func IsOfOpenShift(api string) bool {
	group, _, _ := strings.Cut(api, "/")
	return strings.HasSuffix(group, ".openshift.io")
}

// mentionedAPIs returns the API versions that occur in the values and files of a source. It skips what cannot be
// read, because the rendering reports that.
func mentionedAPIs(in sandbox.Input) (apis []string) {
	search := func(text []byte) {
		// Only a text that asks for API versions counts: directly, or with a helper as in Bitnami's common chart.
		if bytes.Contains(text, []byte("APIVersions")) || bytes.Contains(text, []byte("apiVersions.has")) {
			apis = append(apis, customAPI.FindAllString(string(text), -1)...)
		}
	}

	// Values can be templates, too, with the function tpl.
	values, _ := json.Marshal(in.Values)
	search(values)

	_ = fs.WalkDir(in.Files.FS, ".", func(name string, entry fs.DirEntry, err error) error {
		// A README is no template, even if it quotes one.
		if err == nil && !entry.IsDir() && path.Ext(name) != ".md" {
			search(readUnpacked(in.Files.FS, name))
		}
		return nil
	})
	return apis
}

// readUnpacked returns the content of a file, decompressed if it is gzipped, as a subchart in charts/ is.
// It returns as much as it could read.
func readUnpacked(files fs.FS, name string) []byte {
	text, _ := fs.ReadFile(files, name)
	if archive, err := gzip.NewReader(bytes.NewReader(text)); err == nil {
		text, _ = io.ReadAll(io.LimitReader(archive, maxUnpacked))
	}
	return text
}
