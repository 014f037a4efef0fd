package source

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	chart "helm.sh/helm/v4/pkg/chart/v2"
	repo "helm.sh/helm/v4/pkg/repo/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// maxIndex is the maximum size of the index of a repository.
const maxIndex = 128 << 20

// Indexes are the indexes of the Helm repositories that one run has read. The zero value is ready for use.
type Indexes struct{ read shared[*index] }

// index is the part of a repository's index that finds charts. The rest is many times as large.
type index struct {
	APIVersion string                   `json:"apiVersion"`
	Entries    map[string][]*indexEntry `json:"entries"`
}

// indexEntry is one version of a chart.
type indexEntry struct {
	Version string   `json:"version"`
	URLs    []string `json:"urls"`
	Digest  string   `json:"digest"`
}

// findInIndex returns the version of the chart that Helm would choose from the index. A run only reads an index
// again if that lacks the version, which another resource may have published since.
func (c RepositoryChart) findInIndex(ctx context.Context, version string) (*repo.ChartVersion, error) {
	access := c.Access.withHelmLogin(c.Repository)
	// Without shared indexes, an empty set makes each call ask the repository.
	indexes := &cmp.Or(access.Indexes, new(Indexes)).read

	// The key includes the credentials, because the server must accept those of each component. namedByThirdParty
	// counts as one of them, because it decides whether a bucket gets the cloud login of this machine.
	key := fmt.Sprintf("%q %#v %t", c.Repository, access.For(c.Repository), access.namedByThirdParty)
	if known, ok := indexes.lookup(key); ok {
		if chosen, err := known.choose(c.Name, version); err == nil {
			return chosen, nil
		}
		indexes.forget(key, known)
	}

	current, err := indexes.get(ctx, key, func() (*index, error) { return access.readIndex(ctx, c.Repository) })
	if err != nil {
		return nil, err
	}
	return current.choose(c.Name, version)
}

// choose lets Helm choose a version of a chart. If there is none, the error lists the existing ones.
func (x *index) choose(name, version string) (*repo.ChartVersion, error) {
	entries, ok := x.Entries[name]
	if !ok {
		charts := slices.Sorted(maps.Keys(x.Entries))
		return nil, fmt.Errorf("the repository has no such chart; it has: %s", cmp.Or(phrase.Listed(charts), "none"))
	}

	var versions repo.ChartVersions
	for _, entry := range entries {
		// An index can have an empty list item, or one without a version. Neither can be chosen.
		if entry != nil && entry.Version != "" {
			versions = append(versions, &repo.ChartVersion{
				Metadata: &chart.Metadata{Version: entry.Version},
				URLs:     entry.URLs,
				Digest:   entry.Digest,
			})
		}
	}
	file := repo.IndexFile{Entries: map[string]repo.ChartVersions{name: versions}}
	file.SortEntries()

	have := make([]string, len(versions))
	for i, known := range versions {
		have[i] = known.Version
	}
	// An exact match comes first, because Helm would refuse a version that is not also a valid range.
	if at := slices.Index(have, version); at >= 0 {
		return versions[at], nil
	}
	if chosen, err := file.Get(name, version); err == nil {
		return chosen, nil
	}

	if isExact(version) {
		return nil, fmt.Errorf("the repository does not have this version; it has: %s",
			cmp.Or(phrase.Listed(have), "none"))
	}
	return nil, noMatch(have, version)
}

// readIndex reads the current index of a repository. Parsing a large one takes seconds and hundreds of
// megabytes, so the cache keeps the result for the next command.
func (a Downloader) readIndex(ctx context.Context, repository string) (*index, error) {
	at, err := repo.ResolveReferenceURL(repository, "index.yaml")
	if err != nil {
		return nil, errors.New("the URL is not valid")
	}
	content, err := a.fetchCurrent(ctx, at, repository, maxIndex)
	if err != nil {
		return nil, fmt.Errorf("reading index.yaml: %w", err)
	}

	parsed := &index{}
	key := "versions, URLs and digests of " + digestOf(content)
	reduced, err := a.cached(key, func() ([]byte, error) { return reduceIndex(content) })
	if err == nil {
		err = json.Unmarshal(reduced, parsed)
	}
	return parsed, err
}

// reduceIndex converts index.yaml to the JSON of an [index].
func reduceIndex(content []byte) ([]byte, error) {
	var parsed index
	if err := object.UnmarshalYAML(content, &parsed); err != nil || parsed.APIVersion == "" {
		return nil, errors.New("index.yaml is not the index of a Helm repository")
	}
	return json.Marshal(parsed)
}
