package source

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	chart "helm.sh/helm/v4/pkg/chart/v2"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/ignore"
)

// subchart is a chart in the folder charts/ of another one.
type subchart struct {
	chartVersion
	// at is the path of its folder or archive.
	at string
}

// satisfies reports whether a chart has the name of a dependency, and a version in its range. Without a range, any
// version will do.
func (c chartVersion) satisfies(want chart.Dependency) bool {
	return c.Name == want.Name && (want.Version == "" || chartutil.IsCompatibleRange(want.Version, c.Version))
}

// addDependencies gives a chart the dependencies of its Chart.yaml, in the versions of its Chart.lock.
// It keeps the subcharts that match, drops their other versions, and fetches the rest.
func (s *Selection) addDependencies(ctx context.Context, folder string) error {
	present, err := subcharts(ctx, newTree(s.own), folder)
	if err != nil {
		return err
	}
	wanted, err := wantedDependencies(s.from.FS, folder, present)
	if err != nil {
		return err
	}

	// For example, charts/ still has db-1.0.0.tgz, but Chart.lock now names 1.1.0. A subchart that the chart does
	// not list at all stays, because Helm renders it.
	for _, have := range present {
		isListed := slices.ContainsFunc(wanted, func(want chart.Dependency) bool { return want.Name == have.Name })
		if isListed && !slices.ContainsFunc(wanted, have.satisfies) {
			maps.DeleteFunc(s.own, func(name string, _ []byte) bool { return name == have.at || isBelow(name, have.at) })
		}
	}

	var problems []error
	for _, want := range wanted {
		if isPresent(want, present) {
			continue
		}
		added, err := s.addDependency(ctx, folder, want)
		if err != nil {
			problems = append(problems, fmt.Errorf("the dependency %s of chart %q cannot be fetched: %w",
				want.Name, path.Join(filepath.ToSlash(s.from.LocalChart), folder), err))
			continue
		}
		// A chart that is listed twice, under two aliases, is only fetched once.
		present = append(present, added)
	}
	return errors.Join(problems...)
}

func isPresent(want chart.Dependency, present []subchart) bool {
	return slices.ContainsFunc(present, func(have subchart) bool { return have.satisfies(want) })
}

// subcharts returns what Helm would find in the folder charts/ of a chart.
func subcharts(ctx context.Context, files fs.FS, folder string) ([]subchart, error) {
	// A chart need not have this folder.
	entries, _ := fs.ReadDir(files, path.Join(folder, "charts"))
	var found []subchart
	for _, entry := range entries {
		have := subchart{at: path.Join(folder, "charts", entry.Name())}
		var err error
		switch {
		case strings.IndexAny(entry.Name(), "_.") == 0:
			// Helm ignores entries that begin with "_" or ".".
			continue
		case path.Ext(have.at) == ".tgz":
			have.chartVersion, err = packagedMetadata(ctx, files, have.at)
		default:
			have.chartVersion, err = readMetadata(files, have.at)
		}

		// An entry without a Chart.yaml is no chart, and is skipped.
		if err == nil {
			found = append(found, have)
		} else if !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%s: %w", have.at, err)
		}
	}
	return found, nil
}

// packagedMetadata returns the name and the version of the chart in an archive.
func packagedMetadata(ctx context.Context, files fs.FS, name string) (chartVersion, error) {
	archive, err := fs.ReadFile(files, name)
	if err != nil {
		return chartVersion{}, err
	}
	inner, err := unpackChart(ctx, bytes.NewReader(archive))
	if err != nil {
		return chartVersion{}, err
	}
	return readMetadata(treeOf(inner), ".")
}

// wantedDependencies returns the dependencies of a chart, with the versions of its lock file. A lock
// file that is out of date is an error only if something has to be fetched.
func wantedDependencies(files fs.FS, folder string, present []subchart) ([]chart.Dependency, error) {
	// Charts with apiVersion v1 have requirements.yaml and requirements.lock instead.
	wanted, err := dependenciesIn(files, folder, "requirements.yaml", "Chart.yaml")
	if err != nil {
		return nil, err
	}
	lock, err := dependenciesIn(files, folder, "Chart.lock", "requirements.lock")
	if err != nil || len(lock) == 0 {
		return wanted, err
	}

	for i, want := range wanted {
		// For an alias such as "@team", the lock file has the URL, so the repositories cannot be compared.
		_, aliased := repositoryName(want.Repository)
		// Helm locks the dependencies in their order. So the search begins at the same position, in case a chart
		// is listed twice.
		candidates := slices.Concat(lock[min(i, len(lock)):], lock)
		at := slices.IndexFunc(candidates, func(known chart.Dependency) bool {
			sameRepository := aliased || known.Repository == want.Repository
			return sameRepository && chartVersion{known.Name, known.Version}.satisfies(want)
		})

		switch {
		case at >= 0:
			wanted[i] = candidates[at]
		case !isPresent(want, present):
			return nil, fmt.Errorf("the file Chart.lock is out of sync with Chart.yaml: it does not contain %s %s of %s. "+
				"Run `helm dependency update` on the chart", want.Name, want.Version, want.Repository)
		}
	}
	return wanted, nil
}

// dependenciesIn returns the dependencies in the first file that lists any.
func dependenciesIn(files fs.FS, folder string, names ...string) ([]chart.Dependency, error) {
	type list struct {
		Dependencies []chart.Dependency `json:"dependencies"`
	}
	for _, name := range names {
		found, err := readYAML[list](files, path.Join(folder, name))
		isUnreadable := err != nil && !errors.Is(err, fs.ErrNotExist)
		if len(found.Dependencies) > 0 || isUnreadable {
			return found.Dependencies, err
		}
	}
	return nil, nil
}

// addDependency fetches a dependency into a folder of its own below charts/.
func (s *Selection) addDependency(ctx context.Context, folder string, want chart.Dependency) (subchart, error) {
	// The name becomes that of a folder, which must be directly in charts/.
	if checkName(want.Name) != "" || strings.Contains(want.Name, "/") {
		return subchart{}, errors.New("its name is not valid")
	}
	from, inner, err := s.locate(ctx, folder, want)
	if err != nil {
		return subchart{}, err
	}

	found, err := readMetadata(from.FS, inner)
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return subchart{}, err
	case found.Name != want.Name:
		// This includes a folder without a Chart.yaml.
		return subchart{}, fmt.Errorf("%q does not contain the chart %s", want.Repository, want.Name)
	case !found.satisfies(want):
		return subchart{}, fmt.Errorf("%q has version %s, but Chart.yaml or Chart.lock requires %s",
			want.Repository, found.Version, want.Version)
	}

	// Another version of the same chart may have this folder. Helm takes the name of a subchart from its
	// Chart.yaml.
	at := path.Join(folder, "charts", want.Name)
	for hasFolder(s.own, at) || hasFolder(s.fetched, at) {
		at += "-other"
	}
	return subchart{found, at}, s.addChart(at, from, inner)
}

// addChart adds the files that `helm package` would take from a folder of another source.
func (s *Selection) addChart(at string, from *Artifact, folder string) error {
	names, err := chartFiles(from, folder)
	if err != nil {
		return err
	}
	files, err := readFiles(from.FS, names, "the chart")
	if err != nil {
		return err
	}
	// chartFiles has already applied these rules.
	delete(files, path.Join(folder, ignore.HelmIgnore))
	for name, text := range files {
		s.fetched[path.Join(at, relative(folder, name))] = text
	}

	size := 0
	for _, text := range s.fetched {
		size += len(text)
	}
	if size > maxBytes {
		return fmt.Errorf("the fetched charts have more than %d MiB together", maxBytes>>20)
	}
	return nil
}

// locate returns the source and the folder that contain a dependency. Only a chart on this machine
// can refer to other folders of the machine.
func (s *Selection) locate(ctx context.Context, folder string, want chart.Dependency) (*Artifact, string, error) {
	target, isFolder := strings.CutPrefix(want.Repository, "file://")
	switch {
	case want.Repository == "":
		return nil, "", errors.New("its entry in Chart.yaml has no repository. Add one, or put the chart into charts/")
	case !isFolder:
		// The repository is a URL or an alias.
		from, err := s.charts.FetchChart(ctx, s.from, want.Repository, want.Name, want.Version)
		return from, ".", err
	case s.from.LocalChart != "":
		// The user has named a chart on this machine, so "file://../common" can lead anywhere on it.
		if !filepath.IsAbs(target) {
			target = filepath.Join(LocalPath(s.from.LocalChart), folder, target)
		}
		from, err := HelmChart{Path: target}.Load(ctx)
		return from, ".", err
	case path.IsAbs(target) || filepath.IsAbs(target) || !fs.ValidPath(path.Join(folder, target)):
		// The target is absolute, or leaves the source with "..". On Windows, only path.IsAbs recognises "/charts",
		// and only filepath.IsAbs recognises "C:/charts".
		return nil, "", fmt.Errorf("%q is outside the source. Use a source that contains both charts, and set path", want.Repository)
	}
	// The dependency is another folder of the same source, such as a git repository.
	return s.from, path.Join(folder, target), nil
}

// FetchChart downloads the highest version of a chart in a range. namedBy is the source that refers to the chart. A
// process resolves each range once, because a plan selects its files several times.
func (a Downloader) FetchChart(
	ctx context.Context, namedBy *Artifact, repository, name, version string,
) (*Artifact, error) {
	address, err := repositoryURL(repository)
	if err != nil {
		return nil, err
	}

	// The author of a downloaded chart must not read buckets with the cloud login of this machine. But if the
	// source itself is in that bucket, the configuration has named the bucket.
	a.namedByThirdParty = IsBucketURL(address) && !namedBy.Local && !sameHost(address, namedBy.URL)
	wanted := RepositoryChart{Repository: address, Name: name, Version: cmp.Or(version, "*"), Access: a}
	// The key includes namedByThirdParty, so that a third party never gets a chart that was read with the cloud
	// login.
	key := fmt.Sprintf("%s %t", a.withAcceptedDigests(wanted.String()), a.namedByThirdParty)
	return loadOnce(ctx, key, func() (*Artifact, error) { return wanted.Load(ctx) })
}

// repositoryName returns the name in "@name" or "alias:name", which refer to the local configuration
// of Helm.
func repositoryName(repository string) (string, bool) {
	if name, aliased := strings.CutPrefix(repository, "@"); aliased {
		return name, true
	}
	return strings.CutPrefix(repository, "alias:")
}

// repositoryURL resolves an alias with the repositories of `helm repo add`. It returns anything else unchanged.
func repositoryURL(repository string) (string, error) {
	name, aliased := repositoryName(repository)
	if !aliased {
		return repository, nil
	}
	for _, entry := range helmRepositories() {
		if entry.Name == name {
			return entry.URL, nil
		}
	}
	return "", fmt.Errorf("the repository %s is unknown on this machine. Use its URL in Chart.yaml, or run `helm repo add %s URL`",
		repository, name)
}
