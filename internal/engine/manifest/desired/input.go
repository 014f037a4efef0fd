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
	return r.decrypted(ctx, req.Component, req.Inputs, input)
}

func artifactOf(files *source.Artifact) component.Artifact {
	return component.Artifact{URL: object.StripCredentials(files.URL), Digest: files.Digest, Revision: files.Revision}
}

// encryptedInput returns the input of a rendering, with the files as the source has them.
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
			FS:       artifact.FS,
			Inline:   artifact.Inline,
			Attached: artifact.Attached,
			Chart:    artifact.Chart,
			Path:     cmp.Or(artifact.File, c.Path),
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
			Name:           c.Namespace + "/" + c.Name,
			Dependencies:   c.DependencyNames(),
			Digest:         c.Digest(artifact.Digest),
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
	// A stored record does not tell an empty map from none.
	if len(release.Generated) > 0 {
		input.Generated = release.Generated
	}
	if c.AllowRemoteBases {
		input.Fetch = source.Fetch
	}
	return sandbox.Input{Input: input, PostBuild: inputs.PostBuildOf(s, c, in), Source: artifact.URL}, artifact, nil
}

func (r *Renderer) decrypted(
	ctx context.Context, c component.Component, in *inputs.Set, input sandbox.Input,
) (_ sandbox.Input, err error) {
	input.Files.FS, input.Secrets.Decrypted, err = inputs.Decrypt(ctx, r.Inputs.Access, c, in, input.Files.FS)
	return input, fault.SourceErrors(err)
}
