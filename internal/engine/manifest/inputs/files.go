package inputs

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/decrypt"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/plain"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// Files returns the files of the source that the component needs, with their digest. They are not
// decrypted yet. applied is the digest in the state, if there is one. If it still describes the source, it
// stays, with the files that it stands for (sources.md).
// All renderings with one set of inputs get the same files, which are read once.
func Files(ctx context.Context, c component.Component, in *Set, applied string) (*source.Artifact, error) {
	if known := in.files[applied]; known != nil {
		return known, nil
	}

	whole, err := in.open(ctx, c)
	if err != nil {
		return nil, err
	}
	// File is set if the source is a single file instead of a directory.
	c.Path = cmp.Or(whole.File, c.Path)
	selection, err := selectFiles(ctx, c, in, whole)
	if err != nil {
		return nil, err
	}

	// The same files can have several valid digests, for example with and without Windows line ends.
	// A source that brings its own digest, as source.files and blueprints do, counts with all of its files.
	candidates := variantsOf(ctx, c, in, whole, selection)
	used := *whole
	wholeTree := tree.New(spec.Files{FS: whole.FS, Path: c.Path, Inline: whole.Inline})
	used.Notes = slices.Concat(whole.Notes, plain.NotesOnSkippedTemplates(wholeTree))
	used.FS, used.Digest = candidates.choose(applied, whole.Digest != "")
	if want := c.SourceDigest; want != "" && candidates.filesWithDigest(want) == nil {
		return nil, mismatchError(whole.URL, "source_digest", want, used.Digest)
	}

	// At the end of an apply, the new digest is the applied one.
	in.files = map[string]*source.Artifact{applied: &used, used.Digest: &used}
	return &used, nil
}

// open loads the source with all of its files, unless that was done for the values files already.
func (in *Set) open(ctx context.Context, c component.Component) (*source.Artifact, error) {
	if in.opened != nil {
		return in.opened, nil
	}
	whole, err := in.Source.Load(ctx)
	if err != nil {
		return nil, &fault.InputError{Field: "source", Err: err}
	}

	if c.SourceRevision != "" && c.SourceRevision != whole.Revision {
		return nil, mismatchError(whole.URL, "source_revision", c.SourceRevision, cmp.Or(whole.Revision, "no revision"))
	}
	if whole.File != "" && path.Clean(c.Path) != "." {
		return nil, &fault.InputError{Field: "path", Err: fmt.Errorf("directory names the file %q, so it has no %q. Remove path", whole.File, c.Path)}
	}
	if c.Path == "" {
		// An archive from `helm package` has the chart in a folder, which the user need not name.
		whole = packagedChart(whole)
	}
	return whole, nil
}

// selectFiles reads the files that a rendering needs, with those of its bases in git.
//
// A source is a lazy file system, and a file that is not selected does not exist for the rendering. Bases become
// hidden folders of the source, so kustomize never sees a URL to clone. They also count for the digest in the planned
// attribute artifact, so an apply stops if a base has changed since the plan.
func selectFiles(ctx context.Context, c component.Component, in *Set, whole *source.Artifact) (*source.Selection, error) {
	readable := func(files fs.FS) fs.FS {
		if c.Decryption == nil {
			return files
		}
		return decrypt.OnDemand(ctx, files, in.keys)
	}
	needs, err := render.Needs(spec.Input{
		Files:  spec.Files{FS: readable(whole.FS), Path: c.Path, Inline: whole.Inline},
		Values: in.Values,
	})
	if err != nil {
		return nil, fault.SourceErrors(err)
	}
	needs.ValuesFiles = valuesFilesOf(c)

	selection, err := source.Select(ctx, whole, needs, c.Charts)
	if err == nil && c.AllowRemoteBases {
		bases := baseReader{component: c, readable: readable, fetched: map[component.GitBase]*source.Artifact{}}
		err = bases.addTo(ctx, selection, needs.Bases)
	}
	if err != nil {
		return nil, &fault.InputError{Field: "source", Err: err}
	}
	return selection, nil
}

// packagedChart returns the only folder of an archive from `helm package`, and any other source as it is.
func packagedChart(whole *source.Artifact) *source.Artifact {
	if !whole.Packaged {
		return whole
	}

	entries, err := fs.ReadDir(whole.FS, ".")
	if err != nil || len(entries) != 1 || !tree.New(spec.Files{FS: whole.FS, Path: entries[0].Name()}).IsChart() {
		return whole
	}

	chart := *whole
	chart.FS, err = fs.Sub(whole.FS, entries[0].Name())
	if err != nil {
		return whole
	}
	return &chart
}

// mismatchError says that the source is not at the revision or digest that an attribute demands.
func mismatchError(url, attribute, want, is string) error {
	return &fault.InputError{
		Field: attribute,
		Err: fmt.Errorf("%s is at %s, but %s expects %s. To update the component, change %[3]s",
			url, is, attribute, want),
	}
}
