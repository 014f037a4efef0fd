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

// FileUses tells the files that a rendering parses from those whose bytes can reach an object. The digest
// is known before anything is evaluated, so this only looks at the texts. In doubt, the bytes count.
type FileUses struct {
	files     fs.FS
	templates bool
	// oneFile means that the user has named the only file as a manifest.
	oneFile bool
	// generated are the paths of the files that generators of kustomize read.
	generated []string
	// read are the paths that templates pass to readFile or .Files, without the folder that they are relative to.
	read []string
	// anyFile means that a generator or readFile may read any file. anyOfChart means the same for .Files.
	anyFile, anyOfChart bool
}

// UsesOf examines the files that [Needs] has selected. It uses Files and Values of the input.
func UsesOf(in spec.Input) *FileUses {
	src := tree.New(in.Files)
	folder, err := src.Folder()
	templates := err == nil && !src.IsChart() && hasTemplates(in, folder)
	u := &FileUses{files: src.FS, oneFile: src.IsFile(), templates: templates}
	err = fs.WalkDir(src.FS, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		return u.examine(name)
	})
	if err != nil {
		u.anyFile = true
		u.anyOfChart = true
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

func (u *FileUses) examine(name string) error {
	inner, inChart := u.inChart(name)
	isKustomization := !inChart && u.isKustomization(name)
	isChartContent := inChart && !helm.IsParsed(inner)
	isPlainFile := !inChart && !isKustomization && !u.templates
	if isChartContent || isPlainFile {
		return nil
	}
	text, err := fs.ReadFile(u.files, name)
	if err != nil {
		return err
	}
	if inChart {
		known := u.addCalls(chartFileCall, text)
		u.anyOfChart = u.anyOfChart || !known
	} else if u.templates {
		known := u.addCalls(readFileCall, text)
		u.anyFile = u.anyFile || !known
	}
	if isKustomization {
		known := u.addGenerators(path.Dir(name), text)
		u.anyFile = u.anyFile || !known
	}
	return nil
}

// addCalls notes the files that a template reads. It reports whether all their names are known.
func (u *FileUses) addCalls(call *regexp.Regexp, text []byte) (known bool) {
	known = true
	for _, match := range call.FindAllSubmatch(text, -1) {
		if match[1] == nil {
			known = false
			continue
		}
		u.read = append(u.read, path.Clean("/"+string(match[1])))
	}
	return known
}

// addGenerators notes the files that a kustomization puts into objects. It reports whether all their names are known.
func (u *FileUses) addGenerators(folder string, text []byte) (known bool) {
	entries, known := kustomize.GeneratorFiles(text)
	for _, entry := range entries {
		name := path.Join(folder, entry)
		u.generated = append(u.generated, name)
		withSuffix, _ := fs.Glob(u.files, name+"*")
		known = known && (tree.Exists(u.files, name) || len(withSuffix) > 0)
	}
	return known
}

// IsNamed reports whether a template or a generator asks for the content of a file by its name.
func (u *FileUses) IsNamed(name string) bool {
	return slices.ContainsFunc(u.read, func(end string) bool { return strings.HasSuffix("/"+name, end) }) ||
		slices.ContainsFunc(u.generated, func(output string) bool { return u.becomes(name, output) })
}

// IsOnlyParsed reports whether a file is a manifest, a template or a setting whose bytes reach no object.
func (u *FileUses) IsOnlyParsed(name string) bool {
	inner, inChart := u.inChart(name)
	switch {
	case u.anyFile:
		return false
	case inChart && helm.IsParsed(inner):
		return !slices.Contains(u.generated, name)
	case u.IsNamed(name):
		return false
	case inChart:
		return !u.anyOfChart && chartManifest.MatchString(inner)
	case u.oneFile || object.IsManifestFile(name) || u.isKustomization(name):
		return true
	}
	suffix := path.Ext(name)
	isHelperOrIgnoreFile := suffix == ".tpl" || suffix == template.IgnoreFile
	isManifestWithSuffix := object.IsManifestFile(strings.TrimSuffix(name, suffix))
	return u.templates && (isHelperOrIgnoreFile || isManifestWithSuffix)
}

// becomes reports whether kustomize may find a file under another path, because templates lose their suffix.
func (u *FileUses) becomes(name, output string) bool {
	return name == output || (u.templates && strings.HasPrefix(name, output))
}

func (u *FileUses) isKustomization(name string) bool {
	return slices.ContainsFunc(konfig.RecognizedKustomizationFileNames(), func(output string) bool {
		return u.becomes(path.Base(name), output)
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
