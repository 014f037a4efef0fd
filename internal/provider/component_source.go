package provider

import (
	"context"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// givenSource is the one kind of source that the user has set, such as source.git, converted for the engine.
type givenSource struct {
	// files is where the files come from, unless blueprint names a blueprint in the cluster.
	files     source.Source
	blueprint *component.BlueprintRef
}

// typedSource returns the attribute "source" with the type of [SourceKeys]. [sourceCheck] has refused what does not fit.
func (m renderModel) typedSource() types.Object {
	typed, _ := values.Typed(path.Empty(), m.Source, sourceType())
	object, _ := typed.(types.Object)
	return object
}

// hasSourceOf reports whether a state has the same source, however both are written.
func (m renderModel) hasSourceOf(state *componentModel) bool {
	return m.typedSource().Equal(state.typedSource())
}

// source converts the attribute "source". It also returns the names of its parts that are known only at apply.
// If there are any, the source cannot be loaded.
func (m componentModel) source(ctx context.Context) (givenSource, []string) {
	typed := m.typedSource()
	if typed.IsUnknown() {
		return givenSource{}, []string{"source"}
	}
	model := values.ObjectAs[sourceModel](typed)
	if model == nil {
		return givenSource{}, nil // A state from an import or a move has no source yet.
	}
	for _, child := range typed.Attributes() {
		if child.IsUnknown() {
			// An unknown child may turn out to be null, so not even the kind of source is known.
			return givenSource{}, []string{"source"}
		}
	}

	// The schema allows only one child, so the order of the cases does not matter.
	switch namespace := m.Namespace.ValueString(); {
	case !model.Files.IsNull():
		files, unknown := filesSource(model.Files)
		return givenSource{files: files}, unknown
	case !model.Directory.IsNull():
		return givenSource{files: source.Directory{Path: model.Directory.ValueString()}}, nil
	case !model.HelmChart.IsNull():
		return readSource[helmChartModel](ctx, "helm_chart", model.HelmChart, namespace)
	case !model.HTTP.IsNull():
		return readSource[httpModel](ctx, "http", model.HTTP, namespace)
	case !model.OCI.IsNull():
		return readSource[ociModel](ctx, "oci", model.OCI, namespace)
	case !model.Git.IsNull():
		return readSource[gitModel](ctx, "git", model.Git, namespace)
	case !model.Blueprint.IsNull():
		return readSource[blueprintSourceModel](ctx, "blueprint", model.Blueprint, namespace)
	case !model.Bucket.IsNull():
		return readSource[bucketModel](ctx, "bucket", model.Bucket, namespace)
	case !model.Flux.IsNull():
		return readSource[fluxSourceModel](ctx, "flux", model.Flux, namespace)
	}
	return givenSource{}, nil
}

// readSource converts a child of the attribute source, unless parts of it are unknown. M is the model of that child.
// namespace is that of the component, which is the default for objects in the cluster.
func readSource[M interface{ given(string) givenSource }](
	ctx context.Context, name string, child types.Object, namespace string,
) (givenSource, []string) {
	model := values.ObjectAs[M](child)
	unknown := unknownIn(ctx, "source."+name, child)
	if model == nil || len(unknown) > 0 {
		return givenSource{}, unknown
	}
	return (*model).given(namespace), nil
}

// unknownIn returns the paths of the unknown parts of an object.
func unknownIn(ctx context.Context, path string, object types.Object) []string {
	var unknown []string
	for _, name := range values.UnknownNames(ctx, object.Attributes()) {
		unknown = append(unknown, path+"."+name)
	}
	return unknown
}

// filesSource converts source.files. It also returns the paths of the files whose content is unknown.
func filesSource(files types.Map) (source.Source, []string) {
	content := source.Files{}
	var unknown []string
	for _, name := range slices.Sorted(maps.Keys(files.Elements())) {
		text, ok := files.Elements()[name].(types.String)
		if !ok || text.IsUnknown() {
			unknown = append(unknown, `source.files["`+name+`"]`)
			continue
		}
		content[name] = text.ValueString()
	}
	return content, unknown
}

// given converts source.helm_chart, which has either the path of a local chart or a name.
func (m helmChartModel) given(string) givenSource {
	if local := m.Path.ValueString(); local != "" {
		return givenSource{files: source.HelmChart{Path: local}}
	}
	// As in Helm, the name can lead to a chart in a repository, to an archive, or to a local folder.
	return givenSource{files: source.ChartReference{
		Repository: m.Repository.ValueString(),
		Name:       m.Name.ValueString(),
		Version:    m.Version.ValueString(),
		Verify:     verifyOf(m.Verify),
	}.Source()}
}

func (m httpModel) given(string) givenSource {
	return givenSource{files: source.HTTP{
		URL:            m.URL.ValueString(),
		Digest:         m.Digest.ValueString(),
		Headers:        values.Texts(m.Headers),
		DigestHeader:   m.DigestHeader.ValueString(),
		RevisionHeader: m.RevisionHeader.ValueString(),
	}}
}

func (m ociModel) given(string) givenSource {
	return givenSource{files: source.OCI{
		URL:       m.URL.ValueString(),
		Digest:    m.Digest.ValueString(),
		Tag:       m.Tag.ValueString(),
		Version:   m.Version.ValueString(),
		MediaType: m.MediaType.ValueString(),
		Verify:    verifyOf(m.Verify),
	}}
}

// verifyOf converts a known attribute "verify". Only that of helm_chart has a keyring. A missing key reads as empty.
func verifyOf(object types.Object) source.Verify {
	text := func(name string) string {
		value, _ := object.Attributes()[name].(types.String)
		return value.ValueString()
	}
	return source.Verify{CosignKey: text("cosign_key"), Keyring: text("keyring")}
}

func (m gitModel) given(string) givenSource {
	return givenSource{files: source.Git{
		URL:        m.URL.ValueString(),
		Branch:     m.Branch.ValueString(),
		Tag:        m.Tag.ValueString(),
		Commit:     m.Commit.ValueString(),
		Version:    m.Version.ValueString(),
		Submodules: m.Submodules.ValueBool(),
	}}
}

func (m blueprintSourceModel) given(namespace string) givenSource {
	return givenSource{blueprint: &component.BlueprintRef{
		Namespace: values.StringOr(m.Namespace, namespace),
		Name:      m.Name.ValueString(),
		Digest:    m.Digest.ValueString(),
	}}
}

func (m bucketModel) given(string) givenSource {
	return givenSource{files: source.Bucket{
		Endpoint: m.Endpoint.ValueString(),
		Name:     m.Bucket.ValueString(),
		Prefix:   m.Prefix.ValueString(),
		Region:   m.Region.ValueString(),
	}}
}

func (m fluxSourceModel) given(namespace string) givenSource {
	return givenSource{files: inputs.FluxSource{
		Kind:      m.Kind.ValueString(),
		Namespace: values.StringOr(m.Namespace, namespace),
		Name:      m.Name.ValueString(),
	}}
}
