package inputs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/kustomize"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// maxBases limits the bases in git of one component, because each can refer to further ones.
const maxBases = 100

// baseReader adds the bases in git that a kustomization refers to.
type baseReader struct {
	component component.Component
	// readable decrypts the files of a repository on demand, so that their kustomizations can be parsed.
	readable func(fs.FS) fs.FS
	// fetched are the repositories so far. Folders of one branch must come from one commit.
	fetched map[component.GitBase]*source.Artifact
}

// addTo adds the needed files of bases to a selection, and those of their own bases.
func (r baseReader) addTo(ctx context.Context, selection *source.Selection, bases []component.GitBase) error {
	seen := map[string]bool{}
	// bases is a queue, which grows by the bases of each base.
	for i := 0; i < len(bases); i++ {
		base := bases[i]
		if seen[base.Folder] {
			continue // Several kustomizations may name the same base, even in a cycle.
		}
		seen[base.Folder] = true
		if len(seen) > maxBases {
			return fmt.Errorf("the kustomization has more than %d bases in git. Split it into several components", maxBases)
		}

		further, err := r.add(ctx, selection, base)
		if err != nil {
			return fmt.Errorf("the base %s cannot be read: %w", base.Name, err)
		}
		bases = append(bases, further...)
	}
	return nil
}

// add fetches one base, adds its needed files to the selection, and returns the bases that it refers to.
func (r baseReader) add(ctx context.Context, selection *source.Selection, base component.GitBase) ([]component.GitBase, error) {
	// Some URLs can name a file as well as a repository. The file wins, and the rendering downloads it itself.
	var fileErr error
	if base.OrFile != "" {
		fileErr = checkManifestsAt(ctx, base.OrFile)
		if fileErr == nil {
			return nil, nil
		}
	}

	whole, err := r.fetch(ctx, base)
	switch {
	case err != nil && fileErr != nil:
		// Nothing says which of the two the user has meant, so report both errors.
		return nil, fmt.Errorf("as a file: %w. As a git repository: %w", fileErr, err)
	case err != nil:
		return nil, err
	}

	needs, err := kustomize.NeedsOfBase(r.readable(whole.FS), base.Path)
	if err != nil {
		return nil, err
	}
	used, err := source.Select(ctx, whole, needs, r.component.Charts)
	if err != nil {
		return nil, err
	}
	return needs.Bases, selection.Add(base.Folder, used)
}

// fetch returns all files of the repository of a base. It fetches each ref of a repository only once.
func (r baseReader) fetch(ctx context.Context, base component.GitBase) (whole *source.Artifact, err error) {
	key := component.GitBase{Repository: base.Repository, Ref: base.Ref, Submodules: base.Submodules}
	if r.fetched[key] == nil {
		repositories := r.component.Bases
		if repositories == nil {
			repositories = source.Downloader{} // It has neither credentials nor a cache.
		}
		r.fetched[key], err = repositories.FetchBase(ctx, base)
	}
	return r.fetched[key], err
}

// checkManifestsAt returns an error unless a URL has a file with objects. Git servers answer with a web
// page there. Other mistakes in the file are left to the rendering.
func checkManifestsAt(ctx context.Context, address string) error {
	text, err := source.Fetch(ctx, address)
	if err != nil {
		return err
	}
	if !kustomize.MayBeManifests(text) {
		return errors.New("the answer of the server is not a valid manifest")
	}
	return nil
}
