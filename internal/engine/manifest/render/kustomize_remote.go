package render

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// The provider fetches remote resources of a kustomization, and shows them to kustomize as files.
// The loader of kustomize would fall back to running git. For the same reason, every entry that
// kustomize sees begins with ./.

// remotes are remote files that a kustomization refers to. They are downloaded here, and kustomize
// sees them as files of the source. Its own loader would interpret addresses that it cannot read as
// git repositories, and run git.
type remotes struct {
	ctx context.Context
	// files contains the downloaded files by their paths in the source. It also contains the
	// kustomization files that refer to them, with these paths instead of the addresses.
	files map[string][]byte
	// addresses contains the addresses of the downloaded files.
	addresses map[string]string
}

// remote checks an entry that is not in the source.
func (s *surveyed) remote(folder, file string, list entryList, entry string) {
	switch {
	case !isAddress(entry) || looksLikeRepository(entry):
		s.refuse(file, fmt.Errorf("%s: %q is a remote repository, which cannot be read during rendering. "+
			"Use the repository as the source, or copy the necessary files into the source", list.field, entry))
	case s.in.Fetch == nil:
		s.refuse(file, fmt.Errorf("%w, or set allow_remote_bases = true", onNetwork(list.field, entry)))
	case list.field != "resources":
		s.refuse(file, fmt.Errorf("%w, because allow_remote_bases only applies to resources", onNetwork(list.field, entry)))
	default:
		if err := s.fetchInto(folder, file, entry); err != nil {
			s.refuse(file, fmt.Errorf("%s: %q cannot be read: %w", list.field, withoutSecrets(entry), err))
		}
	}
}

// looksLikeRepository reports whether kustomize would clone an address.
func looksLikeRepository(entry string) bool {
	parsed, err := url.Parse(strings.TrimSpace(entry))
	if err != nil {
		return false
	}
	query := parsed.Query()
	return strings.Contains(parsed.Path, "//") || strings.HasSuffix(parsed.Path, ".git") || strings.Contains(parsed.Path, ".git/") ||
		strings.Contains(parsed.Path, "/_git/") || query.Has("ref") || query.Has("version")
}

// withoutSecrets returns an address without the parts that may contain credentials.
func withoutSecrets(entry string) string {
	parsed, err := url.Parse(strings.TrimSpace(entry))
	if err != nil {
		return "the address"
	}
	return parsed.Scheme + "://" + parsed.Host + parsed.Path
}

// fetchInto downloads a file with manifests, and adds it next to the kustomization file that refers
// to it.
func (s *surveyed) fetchInto(folder, file, entry string) error {
	text, err := s.in.Fetch(s.remotes.ctx, strings.TrimSpace(entry))
	if text = object.UTF8(text); err == nil {
		err = object.CheckEndMarks(text)
	}
	if err != nil {
		return err
	}
	name := path.Join(folder, fmt.Sprintf("component-remote-%d.yaml", len(s.remotes.addresses)+1))
	kustomization, err := s.readFile(file)
	if err != nil {
		return err
	}
	renamed, err := renameResource(kustomization, entry, path.Base(name))
	if err != nil {
		return err
	}
	s.remotes.files[file], s.remotes.files[name] = renamed, text
	s.remotes.addresses[name] = withoutSecrets(entry)
	found, err := object.Decode(object.Origin{File: withoutSecrets(entry)}, quoteWords(text))
	s.problems = append(s.problems, object.Problems(err)...)
	for _, manifest := range found {
		s.written = append(s.written, writtenObject{id: manifest.ID(), origin: manifest.Origin})
	}
	return nil
}

// renameResource replaces the path of a resource in a kustomization file.
func renameResource(kustomization []byte, entry, name string) ([]byte, error) {
	root, err := yaml.Parse(string(kustomization))
	if err != nil {
		return nil, err
	}
	resources, err := root.Pipe(yaml.Lookup("resources"))
	if err != nil || resources == nil {
		return nil, errors.New("the list of resources cannot be found")
	}
	for _, node := range resources.Content() {
		if node.Value == entry {
			node.Value, node.Style = name, 0
			break
		}
	}
	text, err := root.String()
	return []byte(text), err
}

// addressesFor replaces the names of downloaded files in a message by their addresses.
func (r remotes) addressesFor(text string) string {
	for name, address := range r.addresses {
		text = strings.ReplaceAll(text, path.Base(name), address)
	}
	return text
}
