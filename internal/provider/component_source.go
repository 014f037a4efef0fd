package provider

import (
	"context"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// givenSource is the child of the attribute source that is set.
type givenSource struct {
	files     source.Source
	blueprint *component.BlueprintRef
	skipCRDs  bool
	// dependencyUpdate is the attribute of helm_chart.
	dependencyUpdate bool
}

// source reads the child that is set, and returns the names of its unknown parts.
func (m componentModel) source(ctx context.Context) (givenSource, []string) {
	if m.Source.IsUnknown() {
		return givenSource{}, []string{"source"}
	}
	model := values.ObjectAs[sourceModel](m.Source)
	if model == nil {
		return givenSource{}, nil
	}
	for _, child := range m.Source.Attributes() {
		if child.IsUnknown() {
			return givenSource{}, []string{"source"}
		}
	}
	switch {
	case !model.Files.IsNull():
		files, unknown := filesSource(model.Files)
		return givenSource{files: files}, unknown
	case !model.Directory.IsNull():
		return givenSource{files: source.Directory{Path: model.Directory.ValueString()}}, nil
	case !model.HelmChart.IsNull():
		chart, unknown := chartSource(ctx, model.HelmChart)
		skip, _ := model.HelmChart.Attributes()["skip_crds"].(types.Bool)
		update, _ := model.HelmChart.Attributes()["dependency_update"].(types.Bool)
		return givenSource{files: chart, dependencyUpdate: update.ValueBool(), skipCRDs: skip.ValueBool()}, unknown
	case !model.HTTP.IsNull():
		file, unknown := httpSource(ctx, model.HTTP)
		return givenSource{files: file}, unknown
	case !model.OCI.IsNull():
		artifact, unknown := ociSource(ctx, model.OCI)
		return givenSource{files: artifact}, unknown
	case !model.Git.IsNull():
		repository, unknown := gitSource(ctx, model.Git)
		return givenSource{files: repository}, unknown
	case !model.Blueprint.IsNull():
		blueprint, unknown := blueprintSource(ctx, model.Blueprint, m.Namespace.ValueString())
		return givenSource{blueprint: blueprint}, unknown
	case !model.Bucket.IsNull():
		bucket, unknown := bucketSource(ctx, model.Bucket)
		return givenSource{files: bucket}, unknown
	case !model.Flux.IsNull():
		object, unknown := fluxSource(ctx, model.Flux, m.Namespace.ValueString())
		return givenSource{files: object}, unknown
	}
	return givenSource{}, nil
}

// unknownIn returns the paths of the unknown parts of an object.
func unknownIn(ctx context.Context, path string, object types.Object) []string {
	var unknown []string
	for _, name := range values.UnknownNames(ctx, object.Attributes()) {
		unknown = append(unknown, path+"."+name)
	}
	return unknown
}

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

func chartSource(ctx context.Context, object types.Object) (source.Source, []string) {
	chart := values.ObjectAs[helmChartModel](object)
	unknown := unknownIn(ctx, "source.helm_chart", object)
	if chart == nil || len(unknown) > 0 {
		return nil, unknown
	}
	if local := chart.Path.ValueString(); local != "" {
		return source.HelmChart{Path: local}, nil
	}
	return source.ChartReference{
		Repository: chart.Repository.ValueString(), Name: chart.Name.ValueString(), Version: chart.Version.ValueString(),
		Verify: verifyOf(chart.Verify),
	}.Source(), nil
}

// httpSource reads the attribute source.http.
func httpSource(ctx context.Context, object types.Object) (source.Source, []string) {
	file := values.ObjectAs[httpModel](object)
	unknown := unknownIn(ctx, "source.http", object)
	if file == nil || len(unknown) > 0 {
		return nil, unknown
	}
	return source.HTTP{
		URL: file.URL.ValueString(), Digest: file.Digest.ValueString(), Headers: values.Texts(file.Headers),
		DigestHeader: file.DigestHeader.ValueString(), RevisionHeader: file.RevisionHeader.ValueString(),
	}, nil
}

// ociSource reads the attribute source.oci.
func ociSource(ctx context.Context, object types.Object) (source.Source, []string) {
	artifact := values.ObjectAs[ociModel](object)
	unknown := unknownIn(ctx, "source.oci", object)
	if artifact == nil || len(unknown) > 0 {
		return nil, unknown
	}
	return source.OCI{
		URL: artifact.URL.ValueString(), Digest: artifact.Digest.ValueString(), Tag: artifact.Tag.ValueString(),
		Version:   artifact.Version.ValueString(),
		MediaType: artifact.MediaType.ValueString(), Verify: verifyOf(artifact.Verify),
	}, nil
}

// verifyOf reads a known attribute verify. Not all sources support all keys.
func verifyOf(object types.Object) source.Verify {
	text := func(name string) string {
		value, _ := object.Attributes()[name].(types.String)
		return value.ValueString()
	}
	return source.Verify{CosignKey: text("cosign_key"), Keyring: text("keyring")}
}

// gitSource reads the attribute source.git.
func gitSource(ctx context.Context, object types.Object) (source.Source, []string) {
	repository := values.ObjectAs[gitModel](object)
	unknown := unknownIn(ctx, "source.git", object)
	if repository == nil || len(unknown) > 0 {
		return nil, unknown
	}
	return source.Git{
		URL: repository.URL.ValueString(), Branch: repository.Branch.ValueString(), Tag: repository.Tag.ValueString(),
		Commit: repository.Commit.ValueString(), Version: repository.Version.ValueString(), Submodules: repository.Submodules.ValueBool(),
	}, nil
}

// blueprintSource reads the attribute source.blueprint. Its default namespace is that of the
// component.
func blueprintSource(ctx context.Context, object types.Object, namespace string) (*component.BlueprintRef, []string) {
	blueprint := values.ObjectAs[blueprintSourceModel](object)
	unknown := unknownIn(ctx, "source.blueprint", object)
	if blueprint == nil || len(unknown) > 0 {
		return nil, unknown
	}
	return &component.BlueprintRef{
		Namespace: values.StringOr(blueprint.Namespace, namespace), Name: blueprint.Name.ValueString(), Digest: blueprint.Digest.ValueString(),
	}, nil
}

// bucketSource reads the attribute source.bucket.
func bucketSource(ctx context.Context, object types.Object) (source.Source, []string) {
	bucket := values.ObjectAs[bucketModel](object)
	unknown := unknownIn(ctx, "source.bucket", object)
	if bucket == nil || len(unknown) > 0 {
		return nil, unknown
	}
	return source.Bucket{
		Endpoint: bucket.Endpoint.ValueString(), Name: bucket.Bucket.ValueString(), Prefix: bucket.Prefix.ValueString(),
		Region: bucket.Region.ValueString(),
	}, nil
}

// fluxSource reads the attribute source.flux. Its default namespace is that of the component.
func fluxSource(ctx context.Context, object types.Object, namespace string) (source.Source, []string) {
	flux := values.ObjectAs[fluxSourceModel](object)
	unknown := unknownIn(ctx, "source.flux", object)
	if flux == nil || len(unknown) > 0 {
		return nil, unknown
	}
	return inputs.FluxSource{
		Kind: flux.Kind.ValueString(), Namespace: values.StringOr(flux.Namespace, namespace), Name: flux.Name.ValueString(),
	}, nil
}
