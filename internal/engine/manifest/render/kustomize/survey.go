package kustomize

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/plain"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// survey contains what a walk through the files of a kustomization finds before the build. That is their problems,
// the file of each object, and local replacements for remote files and charts.
type survey struct {
	cache    *helm.Cache
	in       spec.Input
	src      tree.Tree
	bases    gitBases
	remotes  remotes
	visited  map[string]bool
	written  []writtenObject
	problems []error
	notes    []string
	charts   charts
	// encryptedFiles are those in the field files of secret generators.
	encryptedFiles object.EncryptedFiles
	// namespace is that of the current kustomization, or of the nearest one that leads to it.
	namespace string
	// pluginFolder is the folder of the kustomization whose generators, transformers or validators are being read. The
	// paths in their settings are relative to it. It is empty outside of them.
	pluginFolder string
}

// writtenObject is an object in a file of the source, before kustomize changes its name or
// namespace.
type writtenObject struct {
	id     object.ID
	origin object.Origin
}

// newSurvey reads all kustomization files of a build, and the manifests that they refer to. It finds
// the problems of missing files, remote files and invalid manifests together, with the file of
// each. Kustomize would stop at the first problem, or ignore it.
func newSurvey(ctx context.Context, cache *helm.Cache, in spec.Input, src tree.Tree, clock time.Time) *survey {
	s := &survey{cache: cache, in: in, src: src, bases: gitBases{}, visited: map[string]bool{}}
	s.src.URLOf = s.bases.nameOf
	s.remotes = remotes{ctx: ctx, files: map[string][]byte{}, addresses: map[string]string{}}
	s.charts = charts{namespaces: map[string]string{}, crds: map[object.ID]bool{}, clock: clock}
	// Each chart adds to these. Without a prefix, rescoped only copies the stored values.
	s.charts.Repeatable = true
	s.charts.Generated = rescoped(in.Generated, "", "")
	s.encryptedFiles = object.EncryptedFiles{}

	s.visitFolder(src.Root())
	return s
}

// refuse notes a problem in a file. The survey continues.
func (s *survey) refuse(file string, err error) {
	s.problems = append(s.problems, s.src.Locate(&object.Error{Origin: s.src.Origin(file), Err: err}, file))
}

// readFile returns a file as kustomize will read it.
func (s *survey) readFile(name string) ([]byte, error) {
	if text, ok := s.remotes.files[name]; ok {
		return text, nil
	}
	return fs.ReadFile(s.src.FS, name)
}

// visitFolder checks the kustomization in a folder and all that it refers to, and renders its helmCharts.
func (s *survey) visitFolder(folder string) {
	if s.visited[folder] {
		s.revisit(folder)
		return
	}
	s.visited[folder] = true

	file := tree.KustomizationFile(s.src.FS, folder)
	text, err := fs.ReadFile(s.src.FS, file)
	if err != nil {
		s.refuse(file, err)
		return
	}
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if other := path.Join(folder, name); other != file && tree.Exists(s.src.FS, other) {
			s.refuse(other, fmt.Errorf("the folder has another kustomization file, %s. Remove one of them", path.Base(file)))
		}
	}

	var k types.Kustomization
	if err := k.Unmarshal(text); err != nil {
		// Kustomize converts the YAML to JSON, so its message is about JSON and Go types.
		message := strings.ReplaceAll(object.WithTypingAdvice(err, text).Error(), "json: ", "")
		message = wrongType.ReplaceAllString(message, "$2 must be a $3, not a $1")
		s.refuse(file, errors.New(spec.Shorten(message)))
		return
	}
	k.FixKustomization()

	// The namespace applies to all kustomizations and charts below this one that have none.
	outerNamespace := s.namespace
	inheritingBefore := s.charts.inheriting
	s.namespace = cmp.Or(k.Namespace, outerNamespace)
	for _, list := range entriesOf(&k) {
		outerPluginFolder := s.pluginFolder
		if list.kind == pluginEntry {
			s.pluginFolder = folder
		}
		for _, entry := range list.entries {
			s.visitEntry(folder, file, list, entry)
		}
		s.pluginFolder = outerPluginFolder
	}

	s.noteGeneratedObjects(file, &k)
	s.checkEnvFiles(folder, &k)
	s.findEncrypted(folder, &k)
	// A kustomization file that the provider has generated leaves out manifests such as a.json.
	s.notes = append(s.notes, plain.NotesOnUnlisted(s.src, file)...)
	if len(k.HelmCharts) > 0 {
		if err := s.inflate(folder, file); err != nil {
			s.refuse(file, fmt.Errorf("helmCharts: %w", err))
		}
	}

	s.namespace = outerNamespace
	if k.Namespace != "" {
		// The charts below this folder get its namespace, so they do not depend on the overlays further out.
		s.charts.inheriting = inheritingBefore
	} else if s.charts.inheriting > inheritingBefore {
		// A chart in or below this folder has got the outer namespace. If another overlay uses the folder, it needs the
		// same.
		s.charts.namespaces[folder] = outerNamespace
	}
}

// wrongType matches the error of Go's JSON parser for a field of the wrong type.
var wrongType = regexp.MustCompile(`cannot unmarshal (\w+) into Go struct field \w+\.(\S+) of type (\S+)`)

// visitEntry checks the target of one entry in a kustomization file.
//
// The order of the cases matters. First come the entries that are no paths, then the paths that must not be followed,
// and only then those that exist.
func (s *survey) visitEntry(folder, file string, list entryList, entry string) {
	inline := strings.Contains(entry, "\n") && (list.kind == pluginEntry || list.kind == patchEntry)
	target := path.Join(folder, entry)
	switch {
	case entry == "" && list.kind == fileEntry, inline && list.kind == patchEntry:
		// An optional path is not set, or the entry is the patch itself. Neither refers to a file.
	case inline:
		s.checkPlugins(file, []byte(entry))
	case isRemote(s.src.FS, entry, target):
		s.resolveRemote(folder, file, list, entry)
	case path.IsAbs(entry):
		s.refuse(file, fmt.Errorf("%s: %q is an absolute path. Use a path relative to the kustomization file", list.field, entry))
	case leavesBase(folder, entry):
		s.refuse(file, outsideBaseError(list.field, entry))
	case !fs.ValidPath(target):
		s.refuse(file, fmt.Errorf("%s: %q is outside the source. %s", list.field, entry, widerSourceAdvice(s.src, target)))
	case tree.Exists(s.src.FS, target):
		s.visitFile(file, target, list, entry)
	case list.kind != fileEntry && tree.KustomizationFile(s.src.FS, target) != "" && !isOutsideTemplates(s.src, target):
		// This is another kustomization. With templates, it must be among the evaluated folders.
		s.visitFolder(target)
	case list.kind != patchEntry:
		// Nothing usable is at the path. An entry of patchesStrategicMerge may still be a patch in one line, so
		// kustomize decides about that.
		s.refuse(file, fmt.Errorf("%s: %q %s", list.field, entry, s.describeAbsence(list, target)))
	}
}

// widerSourceAdvice returns advice on how to include a target above the root of the source.
func widerSourceAdvice(src tree.Tree, target string) string {
	directory := path.Clean(filepath.ToSlash(src.Directory))
	folder := src.Root()
	// Each leading ".." moves the source one folder up, and the name of that folder to the front of path.
	for step := range strings.SplitSeq(target, "/") {
		if step != ".." {
			break
		}
		name := path.Base(directory)
		if name == "." || name == ".." || name == "/" || directory == "~" {
			// The name of the folder is not known, or the source is no local directory.
			return "Use a source that contains it too, such as a directory further up. Then set path to the folder to deploy"
		}
		directory = path.Dir(directory)
		folder = path.Join(name, folder)
	}
	return fmt.Sprintf("To include it, set source = { directory = %q } and path = %q", directory, folder)
}

// describeAbsence describes the problem of a target that is neither a file nor a kustomization. With templates, a
// target outside of their folders may only seem to be missing, so these cases come first.
func (s *survey) describeAbsence(list entryList, target string) string {
	info, err := fs.Stat(s.src.FS, target)
	switch {
	case isOutsideTemplates(s.src, target) && (list.kind == fileEntry || object.IsManifestFile(target)):
		return "does not exist, or a template computes this path. In that case, add the file to includedFiles in " + template.ConfigFile
	case isOutsideTemplates(s.src, target):
		return "is outside the folder with the templates. Add it to includedKustomizations in " + template.ConfigFile
	case err != nil || !info.IsDir():
		return "does not exist"
	case list.kind == fileEntry:
		return "is a folder, not a file"
	}
	return "is a folder without a kustomization file"
}

// visitFile checks target, an existing file that an entry of a kustomization file refers to. It notes the objects in
// a file of manifests.
func (s *survey) visitFile(file, target string, list entryList, entry string) {
	if list.kind == folderEntry {
		s.refuse(file, fmt.Errorf("%s: %q is a file, not the folder of a component", list.field, entry))
		return
	}

	raw, err := s.readFile(target)
	if err == nil && list.field != generatorFields && !bytes.Equal(raw, object.UTF8(raw)) {
		// Kustomize splits documents before it decodes them, so it gets UTF-8 instead of, say, UTF-16. Files of
		// generators keep their bytes.
		s.remotes.files[target] = object.UTF8(raw)
	}

	hasManifests := list.kind == manifestEntry || list.kind == pluginEntry
	if s.visited[target] || !hasManifests {
		return
	}
	s.visited[target] = true
	text, err := fs.ReadFile(s.src.FS, target)
	if err != nil {
		s.refuse(target, err)
		return
	}
	if list.kind == pluginEntry {
		s.checkPlugins(target, text)
		return
	}

	// Kustomize would silently drop a document after the end marker "...".
	if err := object.CheckEndMarks(text); err != nil {
		s.refuse(target, err)
	}
	found, err := s.src.DecodeForKustomize(target, text)
	s.problems = append(s.problems, object.Problems(err)...)
	for _, manifest := range found {
		if manifest.Object.GetAPIVersion() == "builtin" {
			// This configures a built-in plugin. A kustomization may list it as a resource, for another one to use as a
			// plugin.
			s.checkPlugin(target, manifest)
		}
		s.written = append(s.written, writtenObject{id: manifest.ID(), origin: manifest.Origin})
	}
}

// checkPlugins rejects files of other sources in the settings of generators and transformers.
// Kustomize checks everything else.
func (s *survey) checkPlugins(file string, text []byte) {
	found, _ := object.DecodeForKustomize(object.Origin{}, tree.QuoteWords(text))
	for _, manifest := range found {
		s.checkPlugin(file, manifest)
	}
}

// checkPlugin rejects the URLs in the settings of one plugin. In a base in git, it also rejects paths that lead out of
// the base's repository.
func (s *survey) checkPlugin(file string, manifest object.Manifest) {
	for _, entry := range pluginPaths("", manifest.Object.Object) {
		name := withoutKey(entry)
		// leavesBase is true for every absolute path, but a "path" can also name a field, such as /spec/replicas in a JSON
		// patch. It only reaches another file through "..", or through sourceRoot, where kustomize sees the source.
		mayBeOtherFile := strings.Contains(name, "..") || strings.HasPrefix(path.Clean(name), sourceRoot)
		switch {
		case isHTTPURL(entry) || isHTTPURL(name):
			s.refuse(file, remoteFileError(manifest.ID(), entry))
		case leavesBase(s.pluginFolder, name) && mayBeOtherFile:
			s.refuse(file, outsideBaseError(manifest.ID(), entry))
		}
	}
}

// outsideBaseError returns the error for a path that leads from a base in git to other files of the build.
func outsideBaseError(of any, entry string) error {
	return fmt.Errorf("%s: %q is outside the repository of this base. Use a version of the base that has all its files", of, entry)
}

// remoteFileError returns the error for a remote file in a field or in a plugin.
func remoteFileError(of any, entry string) error {
	return fmt.Errorf("%s: %q is a remote file, which cannot be read during rendering. Copy it into the source", of, object.StripCredentials(entry))
}

// noteGeneratedObjects records the objects of generators. Their origin is the kustomization file.
func (s *survey) noteGeneratedObjects(file string, k *types.Kustomization) {
	where := s.src.Origin(file)
	for _, args := range k.ConfigMapGenerator {
		id := object.ID{Kind: "ConfigMap", Namespace: args.Namespace, Name: args.Name}
		s.written = append(s.written, writtenObject{id, where})
	}
	for _, args := range k.SecretGenerator {
		id := object.ID{Kind: "Secret", Namespace: args.Namespace, Name: args.Name}
		s.written = append(s.written, writtenObject{id, where})
	}
}

// hiddenVariable matches a variable after a line that ends in CR alone.
var hiddenVariable = regexp.MustCompile(`\r[\w.-]+=`)

// checkEnvFiles rejects files of variables that kustomize would read as one line, and thus as one value.
func (s *survey) checkEnvFiles(folder string, k *types.Kustomization) {
	for _, args := range generatorArgs(k) {
		for _, entry := range args.EnvSources {
			file := path.Join(folder, entry)
			text, err := s.readFile(file)
			if err == nil && !bytes.Contains(text, []byte("\n")) && hiddenVariable.Match(text) {
				s.refuse(file, errors.New("its lines end in CR, so kustomize would read only the first variable. Save the file with LF or CRLF"))
			}
		}
	}
}

// originOf returns the file of an object of the build. Kustomize only adds prefixes and suffixes to
// names, so the longest original name that is part of the new one is used. If no file or several are
// possible, the result is the kustomization file of the build.
func (s *survey) originOf(id object.ID) object.Origin {
	var best []writtenObject
	for _, w := range s.written {
		if w.id.GroupKind() != id.GroupKind() || !strings.Contains(id.Name, w.id.Name) {
			continue
		}
		if len(best) > 0 && len(w.id.Name) < len(best[0].id.Name) {
			continue
		}
		if len(best) > 0 && len(w.id.Name) > len(best[0].id.Name) {
			best = nil
		}
		best = append(best, w)
	}

	if len(best) > 1 {
		// Several files have an object with this kind and name. The namespace may tell them apart.
		best = slices.DeleteFunc(best, func(w writtenObject) bool { return w.id.Namespace != id.Namespace })
	}
	if len(best) == 1 {
		return best[0].origin
	}
	return s.rootOrigin()
}

// rootOrigin returns the kustomization file of the build.
func (s *survey) rootOrigin() object.Origin {
	return s.src.Origin(tree.KustomizationFile(s.src.FS, s.src.Root()))
}

// isOutsideTemplates reports whether the source has templates, and a path is outside their folders. That never applies
// to the files of a base in git.
func isOutsideTemplates(src tree.Tree, name string) bool {
	root, _ := repositoryOf(name)
	return src.Evaluated != nil && root == "." && !src.Evaluated.Covers(name)
}
