package render

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/kustomize"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// FileUses tells the files that a rendering parses from those whose bytes can reach an object. For the first, CRLF
// and LF give the same digest of the source. The digest
// is known before anything is evaluated, so this only looks at the texts. In doubt, the bytes count.
type FileUses struct {
	files fs.FS
	// hasTemplates means that the files outside of charts are Go templates.
	hasTemplates bool
	// oneFile means that the user has named the only file as a manifest.
	oneFile bool
	// generatorFiles are the paths of the files that a configMapGenerator or secretGenerator reads.
	generatorFiles []string
	// readPaths are the paths that templates pass to readFile or .Files, without the folder that they are relative to.
	readPaths []string
	// mayReadAny means that a generator or readFile may read any file, because a name is not known.
	// mayReadAnyOfChart means the same for .Files.
	mayReadAny, mayReadAnyOfChart bool
}

// UsesOf examines the files that [Needs] has selected. It uses Files and Values of the input.
func UsesOf(in spec.Input) *FileUses {
	src := tree.New(in.Files)
	folder, err := src.Folder()
	// The rendering reports a path that does not exist. The templates of a chart are examined by other rules.
	templates := err == nil && !src.IsChart() && hasTemplates(in, folder)
	u := &FileUses{files: src.FS, oneFile: src.IsFile(), hasTemplates: templates}

	err = fs.WalkDir(src.FS, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		return u.examine(name)
	})
	if err != nil {
		// A file that could not be examined may name any other.
		u.mayReadAny = true
		u.mayReadAnyOfChart = true
	}
	return u
}

var (
	// A call has a submatch if its argument is a constant.
	readFileCall  = regexp.MustCompile(`\breadFile\b(?:\s+"([^"\\]+)")?`)
	chartFileCall = regexp.MustCompile(`\.Files\b(?:\.(?:Get|GetBytes|Lines)\s+"([^"\\]+)")?`)
	// chartManifest matches the other files of a chart that Helm parses. Templates can read them, too.
	chartManifest = regexp.MustCompile(`^(charts/[^/]+/)*(crds/.*\.(?i:ya?ml|json)|\.helmignore|Chart\.lock)$`)
)

// examine notes which other files a file reads, if it is a template or a kustomization file.
func (u *FileUses) examine(name string) error {
	inner, inChart := u.inChart(name)
	isKustomization := !inChart && u.isKustomization(name)
	// A chart's README, or a manifest that is not a template, cannot read other files.
	isChartContent := inChart && !helm.IsParsed(inner)
	isPlainFile := !inChart && !isKustomization && !u.hasTemplates
	if isChartContent || isPlainFile {
		return nil
	}

	text, err := fs.ReadFile(u.files, name)
	if err != nil {
		return err
	}

	if inChart {
		known := u.addCalls(chartFileCall, text)
		u.mayReadAnyOfChart = u.mayReadAnyOfChart || !known
	} else if u.hasTemplates {
		known := u.addCalls(readFileCall, text)
		u.mayReadAny = u.mayReadAny || !known
	}
	if isKustomization {
		known := u.addGenerators(path.Dir(name), text)
		u.mayReadAny = u.mayReadAny || !known
	}
	return nil
}

// addCalls notes the files that a template reads. It reports whether all their names are known.
func (u *FileUses) addCalls(call *regexp.Regexp, text []byte) (known bool) {
	known = true
	for _, match := range call.FindAllSubmatch(text, -1) {
		if match[1] == nil {
			// The name is computed, or the call is another one, such as .Files.Glob.
			known = false
			continue
		}
		u.readPaths = append(u.readPaths, path.Clean("/"+string(match[1])))
	}
	return known
}

// addGenerators notes the files that a kustomization puts into objects. It reports whether all their names are known.
func (u *FileUses) addGenerators(folder string, text []byte) (known bool) {
	entries, known := kustomize.GeneratorFiles(text)
	for _, entry := range entries {
		name := path.Join(folder, entry)
		u.generatorFiles = append(u.generatorFiles, name)

		// A template such as app.conf.tpl may become the file. If there is neither, the entry may be computed.
		withSuffix, _ := fs.Glob(u.files, name+"*")
		known = known && (tree.Exists(u.files, name) || len(withSuffix) > 0)
	}
	return known
}

// IsNamed reports whether a template or a generator asks for the content of a file by its name.
func (u *FileUses) IsNamed(name string) bool {
	return slices.ContainsFunc(u.readPaths, func(end string) bool { return strings.HasSuffix("/"+name, end) }) ||
		slices.ContainsFunc(u.generatorFiles, func(output string) bool { return u.mayBecome(name, output) })
}

// IsOnlyParsed reports whether a file is a manifest, a template or a setting whose bytes reach no object.
//
// The order matters: first come the ways in which something may read the bytes, because they also apply to manifests.
func (u *FileUses) IsOnlyParsed(name string) bool {
	inner, inChart := u.inChart(name)
	switch {
	case u.mayReadAny:
		return false
	case inChart && helm.IsParsed(inner):
		// Helm hides templates, values.yaml and the like from .Files, so only a generator can read them.
		return !slices.Contains(u.generatorFiles, name)
	case u.IsNamed(name):
		return false
	case inChart:
		// Helm parses files such as those in crds/, but .Files can read them, too.
		return !u.mayReadAnyOfChart && chartManifest.MatchString(inner)
	case u.oneFile || object.IsManifestFile(name) || u.isKustomization(name):
		return true
	}

	// A folder of templates also parses files such as _helpers.tpl and web.yaml.gotmpl.
	suffix := path.Ext(name)
	// The name .component-ignore begins with its only dot, so path.Ext returns all of it.
	isHelperOrIgnoreFile := suffix == ".tpl" || suffix == template.IgnoreFile
	isManifestWithSuffix := object.IsManifestFile(strings.TrimSuffix(name, suffix))
	return u.hasTemplates && (isHelperOrIgnoreFile || isManifestWithSuffix)
}

// mayBecome reports whether kustomize may find the file name under the path output. Templates can lose a suffix, so
// app.conf.tpl may become app.conf.
func (u *FileUses) mayBecome(name, output string) bool {
	return name == output || (u.hasTemplates && strings.HasPrefix(name, output))
}

// isKustomization reports whether a file is a kustomization file, or may be the template of one.
func (u *FileUses) isKustomization(name string) bool {
	return slices.ContainsFunc(konfig.RecognizedKustomizationFileNames(), func(output string) bool {
		return u.mayBecome(path.Base(name), output)
	})
}

// inChart returns the path of a file inside the outermost chart that contains it.
func (u *FileUses) inChart(name string) (inner string, found bool) {
	parts := strings.Split(name, "/")
	for i := range parts {
		if tree.Exists(u.files, path.Join(path.Join(parts[:i]...), "Chart.yaml")) {
			return path.Join(parts[i:]...), true
		}
	}
	return "", false
}

// IgnoresValues reports whether the files are neither a chart nor contain any template action.
func IgnoresValues(in spec.Input) bool {
	return !tree.New(in.Files).IsChart() && !template.HasActions(in.Files.FS)
}
