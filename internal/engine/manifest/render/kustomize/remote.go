package kustomize

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// remotes are remote files that a kustomization refers to. They are downloaded here, and kustomize sees them as
// files of the source. Its own loader would interpret addresses that it cannot read as git repositories, and run
// git. For the same reason, every entry that kustomize sees begins with "./".
type remotes struct {
	ctx context.Context
	// files contains the downloaded files by their paths in the source. It also contains the
	// kustomization files that refer to them, with these paths instead of the addresses. The survey adds other files
	// that kustomize must see, such as rendered charts.
	files map[string][]byte
	// addresses contains the addresses of the downloaded files.
	addresses map[string]string
}

// resolveRemote handles an entry of a kustomization file that is a URL. It replaces the URL by the path of a base in
// git or of a downloaded file, or notes a problem.
//
// The order of the cases matters, because a URL can be both. A base that the source already has comes first. A file is
// only downloaded after all reasons to refuse it.
func (s *survey) resolveRemote(folder, file string, list entryList, entry string) {
	base, isBase := gitBase(list, entry)
	var err error
	// Fetch is only set with allow_remote_bases.
	allowed := s.in.Fetch != nil
	switch {
	case allowed && isBase && tree.KustomizationFile(s.src.FS, path.Join(base.Folder, base.Path)) != "":
		err = s.visitBase(folder, file, entry, base)
	case !mayBeFile(entry) || (isBase && base.OrFile == ""):
		// The URL cannot be a file, and no base was downloaded for it. OrFile is empty if the URL can only be a base, as
		// under components or with the prefix git::.
		err = s.missingBaseError(list, entry, isBase)
	case !allowed:
		err = fmt.Errorf("%w, or set allow_remote_bases = true", remoteFileError(list.field, entry))
	case list.kind != manifestEntry:
		// The entry is not under resources, but a patch or the file of a generator, for example.
		err = fmt.Errorf("%w, because allow_remote_bases only applies to resources and to folders in git", remoteFileError(list.field, entry))
	default:
		if err = s.fetchInto(folder, file, entry); err != nil {
			err = fmt.Errorf("%s: %q cannot be read: %w", list.field, withoutSecrets(entry), err)
		}
	}
	if err != nil {
		s.refuse(file, err)
	}
}

// visitBase checks a base in git, and shows kustomize its folder instead of its URL.
func (s *survey) visitBase(folder, file, entry string, base component.GitBase) error {
	s.bases[base.Folder] = base
	target := path.Join(base.Folder, base.Path)
	relative, err := filepath.Rel(folder, target)
	if err != nil {
		return err
	}
	s.visitFolder(target)
	return s.replaceEntry(file, entry, filepath.ToSlash(relative))
}

// missingBaseError returns the error for a repository that has not been downloaded. isBase is false if the entry cannot
// be a base at all. If it can and bases are allowed, a template must have computed its URL.
func (s *survey) missingBaseError(list entryList, entry string, isBase bool) error {
	advice := "Write its URL without templates, so that the provider can download it before it evaluates them"
	switch {
	case !isBase:
		advice = "Only a folder can come from git, with a URL such as https://HOST/REPOSITORY//FOLDER?ref=TAG"
	case s.in.Fetch == nil:
		advice = "Set allow_remote_bases = true, or copy its files into the source"
	}
	return fmt.Errorf("%s: %q is a remote repository, which cannot be read during rendering. %s", list.field, object.StripCredentials(entry), advice)
}

// MayBeManifests reports whether a text is meant as a file of manifests, although some may be invalid.
func MayBeManifests(text []byte) bool {
	found, err := object.DecodeForKustomize(object.Origin{}, tree.QuoteWords(object.UTF8(text)))
	return err == nil || len(found) > 0
}

// withoutSecrets returns an address without the parts that may contain credentials.
func withoutSecrets(entry string) string {
	parsed, err := url.Parse(strings.TrimSpace(entry))
	if err != nil {
		// It is not known where the credentials are, so nothing of it is shown.
		return "the address"
	}
	return parsed.Scheme + "://" + parsed.Host + parsed.Path
}

// fetchInto downloads a file with manifests, and adds it next to the kustomization file that refers
// to it.
func (s *survey) fetchInto(folder, file, entry string) error {
	text, err := s.in.Fetch(s.remotes.ctx, strings.TrimSpace(entry))
	text = object.UTF8(text)
	if err == nil {
		// Kustomize would silently drop a document after the end marker "...".
		err = object.CheckEndMarks(text)
	}
	if err != nil {
		return err
	}

	name := path.Join(folder, fmt.Sprintf("component-remote-%d.yaml", len(s.remotes.addresses)+1))
	if err := s.replaceEntry(file, entry, path.Base(name)); err != nil {
		return err
	}
	s.remotes.files[name] = text
	s.remotes.addresses[name] = withoutSecrets(entry)

	// Problems and objects are noted under the URL, which the user knows.
	found, err := object.DecodeForKustomize(object.Origin{File: withoutSecrets(entry)}, tree.QuoteWords(text))
	s.problems = append(s.problems, object.Problems(err)...)
	for _, manifest := range found {
		s.written = append(s.written, writtenObject{id: manifest.ID(), origin: manifest.Origin})
	}
	return nil
}

// replaceEntry replaces the first entry with an address in a kustomization file by a path. The source stays as it is,
// and kustomize reads the changed copy.
func (s *survey) replaceEntry(file, entry, name string) error {
	var k types.Kustomization
	text, err := s.readFile(file)
	if err := errors.Join(err, k.Unmarshal(text)); err != nil {
		return err
	}
	k.FixKustomization()

	for _, list := range entriesOf(&k) {
		if at := slices.Index(list.entries, entry); at >= 0 {
			// The lists in which a URL is allowed share their memory with k.
			list.entries[at] = name
			break
		}
	}

	s.remotes.files[file], err = json.Marshal(k)
	return err
}

// addressesFor replaces the names of downloaded files in a message by their addresses.
func (r remotes) addressesFor(text string) string {
	for name, address := range r.addresses {
		text = strings.ReplaceAll(text, path.Base(name), address)
	}
	return text
}
