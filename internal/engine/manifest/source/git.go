package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Git is a commit of a git repository, with all its files.
//
// Git repositories are read with the formats of go-git, but not with its connections. Those read
// the user's ssh_config, and cannot be interrupted while they connect. The provider adds up the
// announced sizes of a pack before it unpacks the pack. If the server supports that, the provider
// fetches a single commit without its history. The tests use git itself as the server.
type Git struct {
	// URL is "https://host/path", "ssh://git@host/path" or "git@host:path". It contains no
	// password.
	URL string
	// One of these selects the commit. Version is a version or a range of versions, which selects
	// the highest tag.
	Branch, Tag, Commit, Version string
	// Submodules means that submodules are downloaded, too. Otherwise, their folders are empty.
	Submodules bool
	Access     Downloader
	pin        Pin
}

// String returns the name of the source, for messages.
func (g Git) String() string {
	for _, given := range []struct{ kind, name string }{{"branch", g.Branch}, {"tag", g.Tag}, {"version", g.Version}} {
		if given.name != "" {
			return fmt.Sprintf("%s %s of %s", given.kind, given.name, object.StripCredentials(g.URL))
		}
	}
	return fmt.Sprintf("commit %s of %s", g.Commit, object.StripCredentials(g.URL))
}

// With returns the source with settings for servers.
func (g Git) With(access Downloader) Source {
	g.Access = access
	return g
}

// Reference returns the branch, the tag or the range of versions. It is empty for a commit, which
// cannot change. A tag that is a version can be moved, but usually is not.
func (g Git) Reference() Reference {
	if g.Commit != "" {
		return Reference{}
	}
	return Reference{Name: g.String(), Loose: !isExact(cmp.Or(g.Tag, g.Version))}
}

// At returns the source at a pin.
func (g Git) At(pin Pin) Source {
	g.pin = pin
	return g
}

// Resolve returns the current commit. The format of the revision is that of Flux: "main@sha1:…".
func (g Git) Resolve(ctx context.Context) (Pin, error) {
	if g.Commit != "" {
		return Pin{Revision: "sha1:" + g.Commit, Digest: g.Commit}, nil
	}

	var name, commit string
	err := g.withServer(ctx, func(_ gitServer, refs *packp.AdvRefs) (err error) {
		name, commit, err = g.findRef(refs)
		return err
	})
	if err != nil {
		return Pin{}, fmt.Errorf("%s: %w", g, err)
	}
	return Pin{Reference: g.String(), Revision: name + "@sha1:" + commit, Digest: commit}, nil
}

// findRef returns the branch or tag and its commit. If it does not exist, the error lists what the
// server has.
func (g Git) findRef(refs *packp.AdvRefs) (name, commit string, err error) {
	kind := "tag"
	folder := "refs/tags/"
	if g.Branch != "" {
		kind = "branch"
		folder = "refs/heads/"
	}

	var have []string
	for _, ref := range slices.Sorted(maps.Keys(refs.References)) {
		if name, ok := strings.CutPrefix(ref, folder); ok {
			have = append(have, name)
		}
	}

	// At most one of the two is set.
	name = g.Branch + g.Tag
	if g.Version != "" {
		if name, err = newestRelease(have, g.Version); err != nil {
			return "", "", err
		}
	}

	hash, ok := refs.References[folder+name]
	if !ok {
		return "", "", fmt.Errorf("the repository has no such %s; it has: %s", kind, cmp.Or(phrase.Listed(have), "none"))
	}
	// An annotated tag is an object of its own. The server also lists the commit that it points to, as "peeled".
	if peeled, ok := refs.Peeled[folder+name]; ok {
		hash = peeled
	}
	return name, hash.String(), nil
}

// Load downloads the files of the commit. It checks all names and links like those of an archive.
func (g Git) Load(ctx context.Context) (*Artifact, error) {
	if g.pin.Digest == "" {
		// No plan has fixed the commit, so use the current one.
		pin, err := g.Resolve(ctx)
		if err != nil {
			return nil, err
		}
		return g.At(pin).Load(ctx)
	}

	return loadOnce(ctx, g.key()+" "+g.pin.Revision, func() (*Artifact, error) {
		files, err := g.fetch(ctx)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", g, err)
		}
		return &Artifact{FS: treeOf(files), URL: g.URL, Revision: g.pin.Revision}, nil
	})
}

// key identifies the content, which never changes.
func (g Git) key() string {
	key := "git " + g.URL + "@" + g.pin.Digest
	if g.Submodules {
		key += " with submodules"
	}
	return key
}

// fetch downloads the files of the commit.
func (g Git) fetch(ctx context.Context) (map[string]memfs.Node, error) {
	u := newUnpacker("the repository")
	if err := g.checkout(ctx, u, "."); err != nil {
		return nil, err
	}
	if err := u.resolveLinks(); err != nil {
		return nil, err
	}
	return u.files, errors.Join(checkTree(u.files), checkFiles(u.files))
}

// withServer connects to the server, reads its branches and tags, and calls use with both. All of that has one
// timeout.
func (g Git) withServer(ctx context.Context, use func(gitServer, *packp.AdvRefs) error) error {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()

	err := g.connectOnce(ctx, use)
	if err != nil && ctx.Err() != nil {
		// The errors of an interrupted connection are not useful.
		return ctx.Err()
	}
	return err
}

// connectOnce does the work of [Git.withServer], and closes the connection afterwards.
func (g Git) connectOnce(ctx context.Context, use func(gitServer, *packp.AdvRefs) error) error {
	server, err := g.Access.gitServer(ctx, g.URL)
	if err != nil {
		return err
	}
	defer server.close()

	refs, err := server.refs(ctx)
	if err != nil {
		return err
	}
	return use(server, refs)
}

// commit returns the hash of the commit in the pin.
func (g Git) commit() plumbing.Hash { return plumbing.NewHash(g.pin.Digest) }
