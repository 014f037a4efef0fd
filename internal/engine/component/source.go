package component

import (
	"context"
	"io/fs"
)

// Source is the location of a component's files (sources.md).
type Source interface {
	// Load opens the source, and downloads it if necessary.
	Load(ctx context.Context) (*SourceFiles, error)
}

// SourceFiles are the content of a source at one moment.
type SourceFiles struct {
	// FS contains the files. A bad link or name is only an error for whoever opens that file.
	FS fs.FS
	// Inline means that the files are part of the configuration, so that messages call them
	// files["name"].
	Inline bool
	// Chart means that the user requested a Helm chart. FS then contains a Chart.yaml.
	Chart bool
	// URL is the name of the source as in the configuration.
	URL string
	// Packaged means that `helm package` has already applied the .helmignore in FS.
	Packaged bool
	// File is the only file of FS, if the user has named a file instead of a directory.
	File string
	// Attached are files of FS that an OCI artifact has beside its archive.
	Attached []string
	// Notes name the parts of the source that are not in FS.
	Notes []string
	// Local means that the files are on this machine or in the configuration. A bucket that they name gets
	// the login of the machine.
	Local bool
	// LocalChart is the path of a chart on this machine; empty for other sources.
	LocalChart string
	// Digest is only set for files in the configuration and for blueprints, which count as a whole.
	Digest string
	// ArchiveDigest is the digest that Flux or component-operator gives the content, and ArchiveRevision
	// the revision of the latter. They are empty for other sources.
	ArchiveDigest, ArchiveRevision string
	// Revision is the version of the content, if the content has one.
	Revision string
}

// SourceNeeds are the parts of a source that a rendering reads, by their paths.
type SourceNeeds struct {
	Files []string
	// ValuesFiles count for the digest. The rendering only sees those that it needs anyway, so .Files follows .helmignore.
	ValuesFiles []string
	// Charts are the folders of Helm charts.
	Charts []string
	// Folders must exist, even if none of their files is needed.
	Folders []string
	Remote  []RemoteChart
	Bases   []GitBase
}

// GitBase is a folder in a git repository that a kustomization refers to.
type GitBase struct {
	// Name is the URL for messages. Unlike Repository and OrFile, it contains no credentials.
	Name string
	// Ref is a name that git can fetch, or a commit; empty for the default branch. Path is the folder
	// in the repository.
	Repository, Ref, Path string
	Submodules            bool
	// OrFile is set if the URL may just as well be that of a file, which then takes precedence.
	OrFile string
	// Folder is where the rendering expects the root of the repository.
	Folder string
}

// GitRepositories downloads the bases that a kustomization refers to.
type GitRepositories interface {
	// FetchBase returns all files of the commit that the base currently stands for.
	FetchBase(ctx context.Context, base GitBase) (*SourceFiles, error)
}

// RemoteChart is a chart that a kustomization expects in a folder which the source does not have.
type RemoteChart struct{ Folder, Repository, Name, Version string }

// ChartRepositories downloads the charts that a source refers to.
type ChartRepositories interface {
	// FetchChart returns the highest version of a chart in a range, which can be empty. namedBy is the source
	// that refers to the chart.
	FetchChart(ctx context.Context, namedBy *SourceFiles, repository, name, version string) (*SourceFiles, error)
}

// Pin is the content of a reference at one moment.
type Pin struct {
	// Reference is the name of the reference.
	Reference string `json:"reference"`
	// Revision is the revision for users, such as "1.2.3" or "main@sha1:…".
	Revision string `json:"revision,omitempty"`
	// Digest is the digest of the content, "sha256:…", or the commit for git.
	Digest string `json:"digest,omitempty"`
}
