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

// form is a selection of files, which has two valid digests: its own, and that of the whole source.
type form struct {
	*source.Selection
	wholeDigest func() string
}

// forms are the selections that a digest in a state or in source_digest can stand for. The first one is the
// same on every machine. Earlier versions of the provider have stored the digests of the exact one.
type forms []form

func formsOf(
	ctx context.Context, c component.Component, in *Set, whole *source.Artifact, exact *source.Selection,
) forms {
	input := spec.Input{Files: spec.Files{FS: exact.FS, Path: c.Path}, Values: in.Values}
	isFile := tree.New(input.Files).IsFile()
	formOf := func(selection *source.Selection) form {
		if isFile {
			// The other files never count.
			return form{selection, func() string { return selection.Digest }}
		}
		return form{selection, sync.OnceValue(selection.WholeDigest)}
	}
	all := forms{formOf(exact)}
	// The cluster stores the files of a blueprint, under their exact digest.
	isBlueprint := whole.Digest != "" && !whole.Inline
	if isBlueprint || exact.IsPortable() {
		return all
	}
	if c.Decryption != nil {
		input.Files.FS = decrypt.OnDemand(ctx, exact.FS, in.keys)
	}
	portable := exact.Portable(usesWithValues{render.UsesOf(input), valuesFilesOf(c)})
	return append(forms{formOf(portable)}, all...)
}

// usesWithValues adds the values files to those whose line ends do not count.
type usesWithValues struct {
	source.FileUses
	valuesFiles []string
}

// IsOnlyParsed implements [source.FileUses].
func (u usesWithValues) IsOnlyParsed(name string) bool {
	return u.FileUses.IsOnlyParsed(name) || (slices.Contains(u.valuesFiles, name) && !u.IsNamed(name))
}

// with returns the files that a digest stands for; nil if it is that of other files.
func (all forms) with(digest string) fs.FS {
	for _, f := range all {
		if f.Digest == digest {
			return f.FS
		}
	}
	for _, f := range all {
		if f.wholeDigest() == digest {
			return f.FS
		}
	}
	return nil
}

// preferring returns the files to render and their digest, which is the applied one as long as that is valid.
// asWhole says that all files of the source count.
func (all forms) preferring(applied string, asWhole bool) (files fs.FS, digest string) {
	if applied != "" {
		// For such a source, the digest of a selection would hide a change of the other files.
		files := all.with(applied)
		if files != nil && (!asWhole || all.isWhole(applied)) {
			return files, applied
		}
	}
	if asWhole {
		return all[0].FS, all[0].wholeDigest()
	}
	return all[0].FS, all[0].Digest
}

func (all forms) isWhole(digest string) bool {
	return slices.ContainsFunc(all, func(f form) bool { return f.wholeDigest() == digest })
}
