package source

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// ChartReference names a chart like the arguments repository, chart and version of helm_release. An empty
// text is the same as none.
type ChartReference struct {
	Repository, Name, Version string
	Verify                    Verify
}

// Source returns the source that Helm would read. It looks at local files and at the repositories of
// `helm repo add`, but asks no server. If the reference leads nowhere, loading the source fails.
func (r ChartReference) Source() Source {
	r.Repository = strings.TrimSpace(r.Repository)
	r.Name = strings.TrimSpace(r.Name)
	r.Version = strings.TrimSpace(r.Version)

	from, err := r.locate()
	// Only a chart in a repository or a registry has its signature checked, and verify must not be ignored
	// silently.
	_, inRepository := from.(RepositoryChart)
	if err == nil && !inRepository && r.Verify != (Verify{}) {
		err = fmt.Errorf("verify requires a chart in a repository, but %q is a local chart or an archive. "+
			"Remove verify, or set repository", r.Name)
	}
	if err != nil {
		return unlocated{err}
	}
	return from
}

// locate chooses the kind of source (helm-charts.md). The order matters: a URL in the name
// wins over the repository, and a repository with a URL wins over local paths.
func (r ChartReference) locate() (Source, error) {
	// A plain name is one such as "cache", unlike "./cache" or "team/cache".
	isPlain := !strings.ContainsAny(r.Name, `/\`) && !strings.HasPrefix(r.Name, ".")
	hasIndex := isWebURL(r.Repository) || IsBucketURL(r.Repository)
	isRegistry := strings.HasPrefix(r.Repository, ociScheme)
	isUntaggedInRegistry := isRegistry && !tagOrDigest.MatchString(r.Name)

	switch {
	case strings.HasPrefix(r.Name, ociScheme):
		return r.parseOCIReference(r.Name)
	case isWebURL(r.Name), IsBucketURL(r.Name):
		// The name is the URL of an archive.
		return HTTP{URL: r.Name, Chart: true}, nil
	case isPlain && (hasIndex || isUntaggedInRegistry):
		// Helm would prefer a local folder with the name of the chart. But a stray folder must not replace what is
		// deployed.
		return r.chartIn(r.Repository, r.Name), nil
	case isRegistry:
		// The name has a further path, a tag or a digest, as in "team/cache:1.4.2".
		return r.parseOCIReference(strings.TrimSuffix(r.Repository, "/") + "/" + r.Name)
	case isPlain && r.Repository != "":
		// The repository is no URL, but a folder such as "./charts", or a name from `helm repo add`.
		return r.locateOnThisMachine(r.Repository + "/" + r.Name)
	}
	return r.locateOnThisMachine(r.Name)
}

func isWebURL(text string) bool {
	return strings.HasPrefix(text, "https://") || strings.HasPrefix(text, "http://")
}

func (r ChartReference) chartIn(repository, name string) RepositoryChart {
	return RepositoryChart{Repository: repository, Name: name, Version: r.Version, Verify: r.Verify}
}

// parseOCIReference reads "oci://host/path/name", which may end with ":version", "@digest" or both.
func (r ChartReference) parseOCIReference(address string) (Source, error) {
	last := strings.LastIndex(address, "/")
	name, digest, _ := strings.Cut(address[last+1:], "@")
	name, tag, _ := strings.Cut(name, ":")
	// In "oci://host", the last slash is that of the scheme.
	if last < len(ociScheme) || name == "" {
		return nil, fmt.Errorf("%q does not name a chart. Add its name, as in oci://registry.example.com/charts/NAME", address)
	}

	chart := r.chartIn(address[:last], name)
	chart.Digest = digest
	// A tag cannot contain "+", so Helm writes "_" instead.
	if version := strings.ReplaceAll(tag, "_", "+"); version != "" {
		if r.Version != "" && r.Version != version {
			return nil, fmt.Errorf("%q has the version %s, but version is %q. Remove one of them",
				address, version, r.Version)
		}
		chart.Version = version
	}
	return chart, nil
}

// locateOnThisMachine reads a path, or else "repository/chart" with a repository of `helm repo add`.
func (r ChartReference) locateOnThisMachine(name string) (Source, error) {
	// As in Helm, "/charts/cache" and "./cache" are paths even if they do not exist.
	_, statErr := os.Stat(name)
	if statErr == nil || filepath.IsAbs(LocalPath(name)) || strings.HasPrefix(name, ".") {
		return HelmChart{Path: name}, nil
	}

	alias, chart, hasAlias := strings.Cut(name, "/")
	if !hasAlias {
		return nil, fmt.Errorf("chart %q has no repository, and no local chart has this path. Set repository, or correct the path", name)
	}
	if address, err := repositoryURL("@" + alias); err == nil {
		return r.chartIn(address, chart), nil
	}
	return nil, fmt.Errorf("chart %q is not a local chart, and Helm has no repository %q on this machine. "+
		"Set repository to a URL that begins with https:// or oci://, or run `helm repo add %[2]s URL`", name, alias)
}

// unlocated is a source whose reference leads nowhere. A refresh and a deletion never load it.
type unlocated struct{ err error }

// Load returns the reason.
func (u unlocated) Load(context.Context) (*Artifact, error) { return nil, u.err }
