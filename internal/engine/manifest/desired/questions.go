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

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

// Questions are what the text of a source may ask the cluster. Helm does not tell which capabilities a template
// has read. The text only says which renderings are worth a try, and these decide.
type Questions struct {
	// APIs are the API versions that templates ask for by name.
	APIs []string
	// AnyAPI means that templates also compute such names, or read the whole list. Mentioned are then the likely ones.
	AnyAPI    bool
	Mentioned []string
	// Lookups means that templates may look up objects.
	Lookups bool
}

var (
	apiQuestion = regexp.MustCompile(`APIVersions(?:\.Has\s+"([\w./-]+)")?`)
	customAPI   = regexp.MustCompile(`[a-z0-9-]+(?:\.[a-z0-9-]+)+/v\d[a-z0-9]*(?:/[A-Z]\w*)?`)
)

// maxUnpacked is how many bytes of a packed subchart are searched.
const maxUnpacked = 32 << 20

// QuestionsOf searches the files and the values of a rendering. The rendering reports what cannot be read.
func QuestionsOf(in sandbox.Input) Questions {
	var q Questions
	values, _ := json.Marshal(in.Values)
	q.search(values)
	_ = fs.WalkDir(in.Files.FS, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && path.Ext(name) != ".md" {
			q.search(unpacked(in.Files.FS, name))
		}
		return nil
	})
	slices.Sort(q.APIs)
	slices.Sort(q.Mentioned)
	q.APIs, q.Mentioned = slices.Compact(q.APIs), slices.Compact(q.Mentioned)
	return q
}

func unpacked(files fs.FS, name string) []byte {
	text, _ := fs.ReadFile(files, name)
	if archive, err := gzip.NewReader(bytes.NewReader(text)); err == nil {
		text, _ = io.ReadAll(io.LimitReader(archive, maxUnpacked))
	}
	return text
}

func (q *Questions) search(text []byte) {
	has := func(word string) bool { return bytes.Contains(text, []byte(word)) }
	q.Lookups = q.Lookups || has("lookup") || has("Lookup")
	q.AnyAPI = q.AnyAPI || has("apiResources")
	for _, match := range apiQuestion.FindAllSubmatch(text, -1) {
		if api := string(match[1]); api != "" {
			q.APIs = append(q.APIs, api)
		} else {
			q.AnyAPI = true
		}
	}
	if has("APIVersions") || has("apiVersions.has") {
		q.Mentioned = append(q.Mentioned, customAPI.FindAllString(string(text), -1)...)
	}
}

// AsksFor reports whether templates may ask for an API version.
func (q Questions) AsksFor(api string) bool { return q.AnyAPI || slices.Contains(q.APIs, api) }

// Unserved returns the API versions that templates probably ask for in vain.
func (q Questions) Unserved(served []string) []string {
	apis := slices.Clone(q.APIs)
	if q.AnyAPI {
		apis = append(apis, q.Mentioned...)
	}
	slices.Sort(apis)
	// No resource installs a group of Kubernetes itself.
	return slices.DeleteFunc(slices.Compact(apis), func(api string) bool {
		group, _, grouped := strings.Cut(api, "/")
		return !grouped || object.IsBuiltin(group) || slices.Contains(served, api)
	})
}
