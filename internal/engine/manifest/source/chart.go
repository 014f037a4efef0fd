package source

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"helm.sh/helm/v4/pkg/ignore"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
)

// HelmChart is a Helm chart on the machine that runs Terraform: a directory, or an archive from
// `helm package`.
type HelmChart struct {
	Path string
}

// Load reads the chart. The revision of the artifact is the chart's version.
func (h HelmChart) Load(ctx context.Context) (*Artifact, error) {
	tree, err := h.read(ctx)
	if err != nil {
		return nil, err
	}

	chart, err := readMetadata(tree, ".")
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%q is not a Helm chart: it has no Chart.yaml", h.Path)
	}
	if err != nil {
		return nil, fmt.Errorf("chart %q: %w", h.Path, err)
	}

	return &Artifact{
		FS:         tree,
		Chart:      true,
		Local:      true,
		LocalChart: h.Path,
		URL:        "chart " + filepath.ToSlash(h.Path),
		Revision:   chart.Version,
	}, nil
}

// chartVersion is what identifies a chart in its Chart.yaml.
type chartVersion struct {
	Name    string `json:"name"`
	Version string `json:"version"`
}

func readMetadata(files fs.FS, folder string) (chartVersion, error) {
	return readYAML[chartVersion](files, path.Join(folder, "Chart.yaml"))
}

func readYAML[T any](files fs.FS, name string) (content T, err error) {
	text, err := fs.ReadFile(files, name)
	if err != nil {
		return content, err
	}
	if err := object.UnmarshalYAML(text, &content); err != nil {
		return content, fmt.Errorf("%s: %w", name, err)
	}
	return content, nil
}

// read returns the files of the chart's directory or archive.
func (h HelmChart) read(ctx context.Context) (*memfs.FS, error) {
	info, err := os.Stat(LocalPath(h.Path))
	switch {
	case h.Path == "":
		return nil, errors.New("the path of the chart is empty")
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("chart %q does not exist", h.Path)
	case err != nil:
		return nil, fmt.Errorf("chart %q cannot be read: %w", h.Path, withoutPath(err))
	case info.IsDir():
		return openDirectory(ctx, h.Path)
	}

	// The path names a file, which must be an archive.
	opened, err := os.Open(LocalPath(h.Path))
	if err != nil {
		return nil, fmt.Errorf("chart %q cannot be read: %w", h.Path, withoutPath(err))
	}
	defer opened.Close()
	files, err := unpackChart(ctx, opened)
	if err != nil {
		return nil, fmt.Errorf("chart %q: %w", h.Path, err)
	}
	return treeOf(files), nil
}

// unpackChart reads a packaged chart. Helm applies .helmignore when it packages a chart, but not when
// it reads the package, so this file is left out.
func unpackChart(ctx context.Context, archive io.Reader) (map[string]memfs.Node, error) {
	files, err := unpack(ctx, archive)
	if err != nil {
		return nil, err
	}
	files, err = stripChartFolder(files)
	delete(files, ignore.HelmIgnore)
	return files, err
}

// isHelmPackage reports whether `helm package` has written an archive. Helm notes that in the header.
func isHelmPackage(archive []byte) bool {
	unzipped, err := gzip.NewReader(bytes.NewReader(archive))
	return err == nil && unzipped.Comment == "Helm"
}

// chartFiles lists the files of the chart in a folder, without those that Helm ignores.
func chartFiles(from *Artifact, folder string) ([]string, error) {
	text, err := fs.ReadFile(from.FS, path.Join(folder, ignore.HelmIgnore))
	if from.Packaged || errors.Is(err, fs.ErrNotExist) {
		// Only Helm's default rule applies. In a package, `helm package` has already applied .helmignore.
		text = nil
		err = nil
	}
	if err != nil {
		return nil, err
	}
	rules, err := ignoreRules(string(object.UTF8(text)))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path.Join(folder, ignore.HelmIgnore), err)
	}

	// The rules only ask whether something is a folder. An entry that cannot be opened, such as a link that leaves
	// the source, counts as a folder. So a rule such as "docs/" can ignore it.
	aFile := memfs.File(nil)
	aFolder := memfs.Tree(nil)
	return listFiles(from.FS, folder, func(name string, entry fs.DirEntry) bool {
		name = filepath.FromSlash(relative(folder, name))
		if entry.Type().IsRegular() {
			return rules.Ignore(name, aFile)
		}
		return rules.Ignore(name, aFolder)
	})
}

// relative returns the path of a file inside a folder.
func relative(folder, name string) string { return strings.TrimPrefix(name, folder+"/") }
