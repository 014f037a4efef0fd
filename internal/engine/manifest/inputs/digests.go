package inputs

import (
	"context"
	"io/fs"
	"slices"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/decrypt"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// variant is one way to select the files that a component needs. Two digests can stand for it: its own, and that of
// the whole source.
type variant struct {
	*source.Selection
	// wholeDigest may read all files of the source, so it is only called if needed.
	wholeDigest func() string
}

// variants are the selections that a digest in the state or in source_digest can stand for. The first one is
// preferred. If there are two, the first is portable: it is the same on every machine, without CRLF and files such as
// .DS_Store. The second has the exact bytes, whose digests earlier versions of the provider have stored.
type variants []variant

// variantsOf returns the variants of a selection. whole is the source with all of its files, and exact has those that
// the component needs, byte for byte.
func variantsOf(
	ctx context.Context, c component.Component, in *Set, whole *source.Artifact, exact *source.Selection,
) variants {
	input := spec.Input{Files: spec.Files{FS: exact.FS, Path: c.Path}, Values: in.Values}
	isFile := tree.New(input.Files).IsFile()
	variantOf := func(selection *source.Selection) variant {
		if isFile {
			// path names a single file, so the other files of the source never count.
			return variant{selection, func() string { return selection.Digest }}
		}
		return variant{selection, sync.OnceValue(selection.WholeDigest)}
	}

	all := variants{variantOf(exact)}
	// Only blueprints and the inline source.files bring their own digest. The cluster stores the files of a blueprint
	// under their exact digest, so they get no portable variant. Files that are portable already need none either.
	isBlueprint := whole.Digest != "" && !whole.Inline
	if isBlueprint || exact.IsPortable() {
		return all
	}

	// CRLF counts as LF only in files that are merely parsed. Finding these files needs the decrypted templates.
	if c.Decryption != nil {
		input.Files.FS = decrypt.OnDemand(ctx, exact.FS, in.keys)
	}
	portable := exact.Portable(usesWithValues{render.UsesOf(input), valuesFilesOf(c)})
	return append(variants{variantOf(portable)}, all...)
}

// usesWithValues adds the values files to those whose line ends do not count.
type usesWithValues struct {
	source.FileUses
	valuesFiles []string
}

// IsOnlyParsed implements [source.FileUses]. A values file is only parsed, unless a template also reads it by name.
func (u usesWithValues) IsOnlyParsed(name string) bool {
	return u.FileUses.IsOnlyParsed(name) || (slices.Contains(u.valuesFiles, name) && !u.IsNamed(name))
}

// filesWithDigest returns the files that a digest stands for; nil if it is that of other files.
func (all variants) filesWithDigest(digest string) fs.FS {
	for _, f := range all {
		if f.Digest == digest {
			return f.FS
		}
	}

	// The digests of the whole source come last, because they are expensive.
	for _, f := range all {
		if f.wholeDigest() == digest {
			return f.FS
		}
	}
	return nil
}

// choose returns the files to render, and their digest. applied is the digest in the state; empty for a create. It is
// kept as long as it describes the source, because a new digest runs the upgrade hooks.
// asWhole says that all files of the source count, as with source.files and blueprints.
func (all variants) choose(applied string, asWhole bool) (files fs.FS, digest string) {
	if applied != "" {
		// If all files count, the digest of a selection will not do: it would hide a change of the other files.
		files := all.filesWithDigest(applied)
		if files != nil && (!asWhole || all.isWhole(applied)) {
			return files, applied
		}
	}

	if asWhole {
		return all[0].FS, all[0].wholeDigest()
	}
	return all[0].FS, all[0].Digest
}

// isWhole reports whether a digest is that of the whole source.
func (all variants) isWhole(digest string) bool {
	return slices.ContainsFunc(all, func(f variant) bool { return f.wholeDigest() == digest })
}
