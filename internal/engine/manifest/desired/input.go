package desired

import (
	"cmp"
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// InputOf returns what [Renderer.Build] sends to the sandbox first. It renders nothing.
func (r *Renderer) InputOf(ctx context.Context, req Request) (sandbox.Input, error) {
	ownLookup := inputs.Lookup(ctx, r.Inputs.Access)
	input, _, err := r.encryptedInput(ctx, req.Component, req.Inputs, req.recordedRelease(), ownLookup)
	if err != nil {
		return input, err
	}
	return r.withDecryptedFiles(ctx, req.Component, req.Inputs, input)
}

// artifactOf describes a source for the attribute artifact and the record, which must not get a password in its URL.
func artifactOf(files *source.Artifact) component.Artifact {
	return component.Artifact{URL: object.StripCredentials(files.URL), Digest: files.Digest, Revision: files.Revision}
}

// encryptedInput returns what the sandbox renders, and the source that it is from. Files that SOPS has encrypted are
// not decrypted yet, because a cached rendering does not need that. own answers lookups in the component's cluster.
func (r *Renderer) encryptedInput(
	ctx context.Context, c component.Component, in *inputs.Set, release ReleaseState, own lookup.Func,
) (sandbox.Input, *source.Artifact, error) {
	s := r.Inputs.Access
	artifact, err := inputs.Files(ctx, c, in, release.SourceDigest)
	if err != nil {
		return sandbox.Input{}, nil, err
	}

	input := spec.Input{
		Files: spec.Files{
			FS:     artifact.FS,
			Inline: artifact.Inline,
			Chart:  artifact.Chart,
			// File is set if the source is a single file instead of a directory.
			Path: cmp.Or(artifact.File, c.Path),
		},
		Helm: spec.Helm{
			SkipSchema:     c.SkipSchema,
			SkipCRDs:       c.SkipCRDs,
			Version:        c.HelmVersion,
			Integers:       in.Integers,
			FormerPolicies: release.FormerPolicies,
		},
		Release: spec.Release{
			Name:        c.ReleaseName(),
			Namespace:   c.ObjectNamespace(),
			Revision:    int(release.Revision),
			IsInstall:   !release.Installed,
			KubeVersion: release.Capabilities.KubeVersion,
			APIVersions: release.Capabilities.APIVersions,
		},
		Component: spec.Component{
			Name:         c.Namespace + "/" + c.Name,
			Dependencies: c.DependencyNames(),
			Digest:       c.Digest(artifact.Digest),
			// If Flux or component-operator has its own digest or revision for the source, templates see that one.
			SourceDigest:   cmp.Or(artifact.ArchiveDigest, artifact.Digest),
			SourceRevision: cmp.Or(artifact.ArchiveRevision, artifact.Revision),
		},
		Secrets: spec.Secrets{
			Sensitive:      in.Sensitive,
			Alternatives:   in.Alternatives,
			OnlyNamesShown: release.OnlyNamesShown,
		},
		Values:           in.Values,
		Lookup:           r.Inputs.Lookups(ctx, c, own),
		AnnotationPrefix: s.Options.AnnotationPrefix,
	}

	if directory, ok := c.Source.(source.Directory); ok {
		input.Files.Directory = directory.Path
	}
	// An empty map is nil after it was stored in the record. Both must give the same input, which is hashed.
	if len(release.Generated) > 0 {
		input.Generated = release.Generated
	}
	// Without Fetch, the sandbox refuses a kustomization that names a URL.
	if c.AllowRemoteBases {
		input.Fetch = source.Fetch
	}
	return sandbox.Input{Input: input, PostBuild: inputs.PostBuildOf(s, c, in), Source: artifact.URL}, artifact, nil
}

// withDecryptedFiles returns the input with its SOPS files decrypted, and with their texts marked as secret.
func (r *Renderer) withDecryptedFiles(
	ctx context.Context, c component.Component, in *inputs.Set, input sandbox.Input,
) (_ sandbox.Input, err error) {
	input.Files.FS, input.Secrets.Decrypted, err = inputs.Decrypt(ctx, r.Inputs.Access, c, in, input.Files.FS)
	return input, fault.SourceErrors(err)
}
