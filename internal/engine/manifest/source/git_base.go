package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// FetchBase downloads the repository of a kustomization's remote base. It implements [component.GitRepositories].
func (a Downloader) FetchBase(ctx context.Context, base component.GitBase) (*Artifact, error) {
	g, err := a.repositoryAt(base.Repository)
	if err != nil {
		return nil, err
	}

	g.Commit = strings.ToLower(base.Ref)
	g.Submodules = base.Submodules
	if !plumbing.IsHash(g.Commit) {
		// The ref is a name such as a branch, or is empty for the default branch. Only the server knows its
		// commit.
		err := g.withServer(ctx, func(_ gitServer, refs *packp.AdvRefs) (err error) {
			g.Commit, err = commitOf(refs, cmp.Or(base.Ref, "HEAD"))
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return g.Load(ctx)
}

// repositoryAt returns the repository at a URL that a third party may have written. A password in the
// URL is used for that repository, unless a registry block has credentials for it.
func (a Downloader) repositoryAt(address string) (Git, error) {
	at, isSSH := sshURL(address)
	if !isSSH {
		var err error
		if at, err = url.Parse(address); err != nil {
			return Git{}, errors.New("the URL is not valid")
		}
	}
	if slices.Contains(strings.FieldsFunc(at.Path, func(r rune) bool { return r == '/' || r == '\\' }), "..") {
		// Such a URL would get the credentials for one path, and lead to another.
		return Git{}, errors.New(`the URL of the repository contains "..". Write its path without that`)
	}

	// In a URL for SSH, the user is part of the address, and there is no password to take out.
	if isSSH || at.User == nil {
		return Git{URL: address, Access: a}, nil
	}

	// The password moves from the URL into the settings for this repository, so that no message or cache key
	// contains it.
	user := at.User
	at.User = nil
	block := a.For(at.String())
	password, hasPassword := user.Password()
	blockHasLogin := block.Username+block.Password+block.Token != ""
	if hasPassword && !blockHasLogin {
		block.URL = at.String()
		block.Username = user.Username()
		block.Password = password
		a.Registries = append(slices.Clip(a.Registries), block)
	}
	return Git{URL: at.String(), Access: a}, nil
}

// commitOf returns the commit that `git fetch` gets for a name (gitrevisions(7)).
func commitOf(refs *packp.AdvRefs, name string) (string, error) {
	if name == "HEAD" {
		if refs.Head == nil {
			return "", errors.New("the repository has no default branch. Add ?ref= with a branch, a tag or a commit to the URL")
		}
		return refs.Head.String(), nil
	}

	// The rules try the name itself, then "refs/NAME", "refs/tags/NAME", "refs/heads/NAME" and so on.
	for _, rule := range plumbing.RefRevParseRules {
		ref := fmt.Sprintf(rule, name)
		// An annotated tag is an object of its own. Peeled has the commit that it points to.
		if hash := cmp.Or(refs.Peeled[ref], refs.References[ref]); !hash.IsZero() {
			return hash.String(), nil
		}
	}

	var have []string
	for _, ref := range slices.Sorted(maps.Keys(refs.References)) {
		if known := plumbing.ReferenceName(ref); known.IsBranch() || known.IsTag() {
			have = append(have, known.Short())
		}
	}
	return "", fmt.Errorf("the repository has no branch or tag %q; it has: %s. Set ref to one of them, or to the full hash of a commit",
		name, cmp.Or(phrase.Listed(have), "none"))
}
