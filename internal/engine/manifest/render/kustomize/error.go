package kustomize

import (
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// kustomizeNoise are parts of the messages of kustomize, with their replacements. They are quotes
// from files, which may be Secrets, and internal details of kustomize.
var kustomizeNoise = []struct {
	pattern     *regexp.Regexp
	replacement string
}{
	// The configuration of a built-in plugin.
	{regexp.MustCompile("(?s) with config: `.*?`"), ""},
	{regexp.MustCompile(`(?s)literal sources \[.*\]: invalid literal source .*, expected key=value`), "a literal is not of the form key=value"},
	{regexp.MustCompile(`(?s) from \[patch: ".*"\]`), ""},
	// Scalars that the YAML library quotes.
	{regexp.MustCompile("(!!\\w+) `[^`]*`"), "$1"},
	{regexp.MustCompile(`(?s): value: \{.*?\}`), ""},
	{regexp.MustCompile(`(?s)line \[[\d ]*\] has invalid utf8 bytes.*`), "a line is not UTF-8"},
	{regexp.MustCompile(`(?s): node contents:.*`), ""},
	// Types and addresses of Go.
	{regexp.MustCompile(`generator &\{.*?\}: `), "a generator: "},
	{regexp.MustCompile(`resid\.ResId\{Gvk:resid\.Gvk\{.*?Kind:"([^"]*)".*?\}, Name:"([^"]*)", Namespace:"[^"]*"\}`), "$1 $2"},
	// The provider has no such flag, and only renders the entries of helmCharts.
	{regexp.MustCompile(`must specify --enable-helm`), "this generator is not supported. List the chart under helmCharts instead"},
	// The path to an error in another folder, with the remark that the folder is not a file.
	{regexp.MustCompile(`(?:accumulating resources: )?accumulation err='accumulating resources from '[^']*': '[^']*' must resolve to a file': ` +
		`recursed (?:accumulation of|merging from) path '([^']*)': `), "in $1: "},
	// The prefix from [localEntries].
	{regexp.MustCompile(`'\./`), "'"},
	{regexp.MustCompile(`\s*internal\.config\.kubernetes\.io/\S+`), ""},
	{regexp.MustCompile(regexp.QuoteMeta(sourceRoot) + "/"), ""},
	{regexp.MustCompile(regexp.QuoteMeta(sourceRoot)), "."},
}

// windowsPath matches a path in a message of kustomize on Windows.
var windowsPath = regexp.MustCompile(regexp.QuoteMeta(`\`+sourceRoot[1:]) + `[^'":\n]*`)

// kustomizeError makes a message of kustomize readable: it contains the ids of objects and the
// files that define them.
func kustomizeError(surveyed *survey, err error) error {
	text := windowsPath.ReplaceAllStringFunc(namesForObjects(surveyed, err.Error()), filepath.ToSlash)
	for _, noise := range kustomizeNoise {
		text = noise.pattern.ReplaceAllString(text, noise.replacement)
	}

	// Kustomize has seen bases in git, templates and downloads under other names than the user knows.
	text = surveyed.bases.urlsFor(text)
	text = strings.TrimSpace(spec.Shorten(text))
	text = namesOfTemplates(surveyed.src, text)
	text = surveyed.remotes.addressesFor(text)
	return &object.Error{Origin: surveyed.rootOrigin(), Err: errors.New(text)}
}

// namesForObjects replaces objects, which kustomize prints as JSON, by their names. They are long, and may be Secrets.
func namesForObjects(surveyed *survey, text string) string {
	var out strings.Builder
	for text != "" {
		start := strings.IndexAny(text, "{[")
		if start < 0 {
			break
		}
		out.WriteString(text[:start])
		text = text[start:]

		decoder := json.NewDecoder(strings.NewReader(text))
		var value any
		if err := decoder.Decode(&value); err != nil {
			// This bracket begins no JSON, so the search continues after it.
			out.WriteByte(text[0])
			text = text[1:]
			continue
		}

		length := decoder.InputOffset()
		if names := objectNames(surveyed, value); names != "" {
			out.WriteString(names)
			if strings.HasPrefix(text[length:], " {") {
				out.WriteString(" and") // the next object of a list
			}
		} else {
			out.WriteString(text[:length])
		}
		text = text[length:]
	}
	return out.String() + text
}

// objectNames returns the name of a Kubernetes object or of a list of them, with their previous names and their files.
// It returns an empty text for any other JSON value.
func objectNames(surveyed *survey, value any) string {
	if items, ok := value.([]any); ok {
		var names []string
		for _, item := range items {
			name := objectNames(surveyed, item)
			if name == "" {
				return ""
			}
			names = append(names, name)
		}
		return strings.Join(names, " and ")
	}

	content, _ := value.(map[string]any)
	found, err := object.FromMap(object.Origin{}, content)
	if err != nil || len(found) != 1 {
		return ""
	}

	// Kustomize notes in annotations what an object was called before a prefix or a namespace was applied. It notes
	// "default" for an object without a namespace.
	id := found[0].ID()
	before := id
	annotations := found[0].Object.GetAnnotations()
	if name := firstInAnnotation(annotations, "previousNames"); name != "" {
		before.Name = name
	}
	if namespace := firstInAnnotation(annotations, "previousNamespaces"); namespace != "" && namespace != "default" {
		before.Namespace = namespace
	}

	if before == id {
		return fmt.Sprintf("%s (from %s)", id, surveyed.originOf(id))
	}
	return fmt.Sprintf("%s (%s in %s)", id, before, surveyed.originOf(before))
}

// firstInAnnotation returns the first value of an annotation of kustomize.
func firstInAnnotation(annotations map[string]string, name string) string {
	first, _, _ := strings.Cut(annotations["internal.config.kubernetes.io/"+name], ",")
	return first
}

// namesOfTemplates replaces the names of evaluated files in a message by those of their templates.
func namesOfTemplates(src tree.Tree, text string) string {
	if src.Evaluated == nil {
		return text
	}
	for name, source := range src.Evaluated.Renamed() {
		if base := path.Base(name); strings.Contains(text, base) {
			wholeWord := regexp.MustCompile(`\b` + regexp.QuoteMeta(base) + `\b`)
			text = wholeWord.ReplaceAllLiteralString(text, path.Base(source))
		}
	}
	return text
}
