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

// survey contains information from the files of a kustomization before the build.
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
	// encryptedEnvs and encryptedFiles are those in the fields envs and files of secret generators.
	encryptedEnvs, encryptedFiles object.EncryptedFiles
	// namespace is that of the current kustomization, or of the nearest one that leads to it.
	namespace string
	// plugging is the folder of the kustomization whose plugins are being read; empty outside of them.
	plugging string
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
	s.charts.Repeatable = true
	s.charts.Generated = rescoped(in.Generated, "", "")
	s.encryptedEnvs = object.EncryptedFiles{}
	s.encryptedFiles = object.EncryptedFiles{}
	s.folder(src.Root())
	return s
}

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

// folder checks the kustomization in a folder.
func (s *survey) folder(folder string) {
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
		message := strings.ReplaceAll(object.WithTypingAdvice(err, text).Error(), "json: ", "")
		message = wrongType.ReplaceAllString(message, "$2 must be a $3, not a $1")
		s.refuse(file, errors.New(spec.Shorten(message)))
		return
	}
	k.FixKustomization()
	outer := s.namespace
	inheriting := s.charts.inheriting
	s.namespace = cmp.Or(k.Namespace, outer)
	for _, list := range entriesOf(&k) {
		plugging := s.plugging
		if list.kind == pluginEntry {
			s.plugging = folder
		}
		for _, entry := range list.entries {
			s.entry(folder, file, list, entry)
		}
		s.plugging = plugging
	}
	s.generated(file, &k)
	s.envFiles(folder, &k)
	s.findEncrypted(folder, &k)
	s.notes = append(s.notes, plain.Unlisted(s.in, s.src, file)...)
	if len(k.HelmCharts) > 0 {
		if err := s.inflate(folder, file); err != nil {
			s.refuse(file, fmt.Errorf("helmCharts: %w", err))
		}
	}
	s.namespace = outer
	if k.Namespace != "" {
		s.charts.inheriting = inheriting
	} else if s.charts.inheriting > inheriting {
		s.charts.namespaces[folder] = outer
	}
}

// wrongType matches the error of Go's JSON parser for a field of the wrong type.
var wrongType = regexp.MustCompile(`cannot unmarshal (\w+) into Go struct field \w+\.(\S+) of type (\S+)`)

// entry checks the target of one entry.
func (s *survey) entry(folder, file string, list entryList, entry string) {
	inline := strings.Contains(entry, "\n") && (list.kind == pluginEntry || list.kind == patchEntry)
	target := path.Join(folder, entry)
	switch {
	case entry == "" && list.kind == fileEntry, inline && list.kind == patchEntry:
	case inline:
		s.pluginSettings(file, []byte(entry))
	case isRemote(s.src.FS, entry, target):
		s.remote(folder, file, list, entry)
	case path.IsAbs(entry):
		s.refuse(file, fmt.Errorf("%s: %q is an absolute path. Use a path relative to the kustomization file", list.field, entry))
	case leavesBase(folder, entry):
		s.refuse(file, outsideBase(list.field, entry))
	case !fs.ValidPath(target):
		s.refuse(file, fmt.Errorf("%s: %q is outside the source. %s", list.field, entry, widerSource(s.src, target)))
	case tree.Exists(s.src.FS, target):
		s.content(file, target, list, entry)
	case list.kind != fileEntry && tree.KustomizationFile(s.src.FS, target) != "" && !isLeftOut(s.src, target):
		s.folder(target)
	case list.kind != patchEntry:
		s.refuse(file, fmt.Errorf("%s: %q %s", list.field, entry, s.absence(list, target)))
	}
}

// widerSource returns advice on how to include a target above the root of the source.
func widerSource(src tree.Tree, target string) string {
	directory := path.Clean(filepath.ToSlash(src.Directory))
	folder := src.Root()
	for step := range strings.SplitSeq(target, "/") {
		if step != ".." {
			break
		}
		name := path.Base(directory)
		if name == "." || name == ".." || name == "/" || directory == "~" {
			return "Use a source that contains it too, such as a directory further up. Then set path to the folder to deploy"
		}
		directory = path.Dir(directory)
		folder = path.Join(name, folder)
	}
	return fmt.Sprintf("To include it, set source = { directory = %q } and path = %q", directory, folder)
}

// absence describes the problem of a target that is neither a file nor a kustomization.
func (s *survey) absence(list entryList, target string) string {
	info, err := fs.Stat(s.src.FS, target)
	switch {
	case isLeftOut(s.src, target) && (list.kind == fileEntry || object.IsManifestFile(target)):
		return "does not exist, or a template computes this path. In that case, add the file to includedFiles in " + template.ConfigFile
	case isLeftOut(s.src, target):
		return "is outside the folder with the templates. Add it to includedKustomizations in " + template.ConfigFile
	case err != nil || !info.IsDir():
		return "does not exist"
	case list.kind == fileEntry:
		return "is a folder, not a file"
	}
	return "is a folder without a kustomization file"
}

// content checks a file that an entry refers to.
func (s *survey) content(file, target string, list entryList, entry string) {
	if list.kind == folderEntry {
		s.refuse(file, fmt.Errorf("%s: %q is a file, not the folder of a component", list.field, entry))
		return
	}
	raw, err := s.readFile(target)
	if err == nil && list.field != generatorFields && !bytes.Equal(raw, object.UTF8(raw)) {
		// Kustomize splits documents before it decodes them. Files of generators keep their bytes.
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
		s.pluginSettings(target, text)
		return
	}
	if err := object.CheckEndMarks(text); err != nil {
		s.refuse(target, err)
	}
	found, err := s.src.Decode(target, text)
	s.problems = append(s.problems, object.Problems(err)...)
	for _, manifest := range found {
		if manifest.Object.GetAPIVersion() == "builtin" {
			// A kustomization may contain the plugins of another one.
			s.pluginSetting(target, manifest)
		}
		s.written = append(s.written, writtenObject{id: manifest.ID(), origin: manifest.Origin})
	}
}

// pluginSettings rejects files of other sources in the settings of generators and transformers.
// Kustomize checks everything else.
func (s *survey) pluginSettings(file string, text []byte) {
	found, _ := object.Decode(object.Origin{}, tree.QuoteWords(text))
	for _, manifest := range found {
		s.pluginSetting(file, manifest)
	}
}

func (s *survey) pluginSetting(file string, manifest object.Manifest) {
	for _, entry := range pluginPaths("", manifest.Object.Object) {
		name := withoutKey(entry)
		mayBeOtherFile := strings.Contains(name, "..") || strings.HasPrefix(path.Clean(name), sourceRoot)
		switch {
		case isAddress(entry) || isAddress(name):
			s.refuse(file, onNetwork(manifest.ID(), entry))
		case leavesBase(s.plugging, name) && mayBeOtherFile:
			// Other absolute paths are those of fields.
			s.refuse(file, outsideBase(manifest.ID(), entry))
		}
	}
}

// outsideBase returns the error for a path that leads from a base in git to other files of the build.
func outsideBase(of any, entry string) error {
	return fmt.Errorf("%s: %q is outside the repository of this base. Use a version of the base that has all its files", of, entry)
}

// onNetwork returns the error for a remote file in a field or in a plugin.
func onNetwork(of any, entry string) error {
	return fmt.Errorf("%s: %q is a remote file, which cannot be read during rendering. Copy it into the source", of, object.StripCredentials(entry))
}

// generated records the objects of generators. Their origin is the kustomization file.
func (s *survey) generated(file string, k *types.Kustomization) {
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

// envFiles rejects files of variables that kustomize would read as one line, and thus as one value.
func (s *survey) envFiles(folder string, k *types.Kustomization) {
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

// origin returns the origin of an object of the build. Kustomize only adds prefixes and suffixes to
// names, so the longest original name that is part of the new one is used. If several files are
// possible, the result is the kustomization file of the build.
func (s *survey) origin(id object.ID) object.Origin {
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
		best = slices.DeleteFunc(best, func(w writtenObject) bool { return w.id.Namespace != id.Namespace })
	}
	if len(best) == 1 {
		return best[0].origin
	}
	return s.root()
}

// root returns the kustomization file of the build.
func (s *survey) root() object.Origin {
	return s.src.Origin(tree.KustomizationFile(s.src.FS, s.src.Root()))
}

// isLeftOut reports whether a path of the source itself is outside the evaluated folders.
func isLeftOut(src tree.Tree, name string) bool {
	root, _ := treeOf(name)
	return src.Evaluated != nil && root == "." && !src.Evaluated.Covers(name)
}
