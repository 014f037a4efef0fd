package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/mapvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// decryptionModel is the block decryption.
type decryptionModel struct {
	Secret      types.Object `tfsdk:"secret"`
	Environment types.Bool   `tfsdk:"environment"`
}

// secretModel is the block decryption.secret.
type secretModel struct {
	Namespace types.String `tfsdk:"namespace"`
	Name      types.String `tfsdk:"name"`
}

func decryptionBlock() schema.Block {
	return schema.SingleNestedBlock{
		MarkdownDescription: "Decrypts files of the source that are encrypted with SOPS: YAML, JSON, dotenv, ini and binary files. " +
			"The keys come from `secret`, from the provider's `decryption` block, and from the environment if you allow it.",
		Attributes: map[string]schema.Attribute{
			"environment": schema.BoolAttribute{
				Optional: true,
				MarkdownDescription: "If `true`, the provider also uses the keys that SOPS finds itself: `SOPS_AGE_KEY`, " +
					"`SOPS_AGE_KEY_FILE`, and the key services of cloud providers. Default: `false`.",
			},
		},
		Blocks: map[string]schema.Block{
			"secret": schema.SingleNestedBlock{
				MarkdownDescription: "Secret with the keys. Entries `*.agekey` contain age identities, and entries `*.asc` armored PGP " +
					"private keys.",
				Attributes: map[string]schema.Attribute{
					"namespace": schema.StringAttribute{
						Optional:            true,
						MarkdownDescription: "Namespace of the Secret. Default: the component's namespace.",
						Validators:          []validator.String{validate.DNSLabel()},
					},
					"name": schema.StringAttribute{
						Optional:            true,
						MarkdownDescription: "Name of the Secret. It is required.",
						Validators:          []validator.String{validate.DNSSubdomain(253)},
					},
				},
			},
		},
	}
}

// decryption converts the block "decryption" for the engine. It returns nil if the block is absent or unknown.
func (m componentModel) decryption(diags *diag.Diagnostics) *component.Decryption {
	model := values.ObjectAs[decryptionModel](m.Decryption)
	if model == nil {
		return nil
	}

	decryption := &component.Decryption{Environment: model.Environment.ValueBool()}
	secret := values.ObjectAs[secretModel](model.Secret)
	if secret != nil {
		if secret.Name.IsNull() {
			// The schema cannot require the name: the framework would also demand it if the block is absent.
			diags.AddAttributeError(path.Root("decryption").AtName("secret"), "Missing name of the Secret",
				"Set the name argument in the secret block.")
		}
		decryption.Secret = &component.Reference{
			Kind:      "Secret",
			Namespace: values.StringOr(secret.Namespace, m.Namespace.ValueString()),
			Name:      secret.Name.ValueString(),
		}
	}
	return decryption
}

// postBuildModel is the block post_build.
type postBuildModel struct {
	Substitute     types.Map  `tfsdk:"substitute"`
	SubstituteFrom types.List `tfsdk:"substitute_from"`
	Patches        types.List `tfsdk:"patch"`
	Images         types.List `tfsdk:"image"`
	ConfigHash     types.Bool `tfsdk:"config_hash"`
}

// sourceOfVariables is a block post_build.substitute_from.
type sourceOfVariables struct {
	Kind      types.String `tfsdk:"kind"`
	Namespace types.String `tfsdk:"namespace"`
	Name      types.String `tfsdk:"name"`
	Optional  types.Bool   `tfsdk:"optional"`
}

// patchModel is a block post_build.patch.
type patchModel struct {
	Patch  types.String `tfsdk:"patch"`
	Target types.Object `tfsdk:"target"`
}

// targetModel is the block post_build.patch.target.
type targetModel struct {
	Group              types.String `tfsdk:"group"`
	Version            types.String `tfsdk:"version"`
	Kind               types.String `tfsdk:"kind"`
	Name               types.String `tfsdk:"name"`
	Namespace          types.String `tfsdk:"namespace"`
	LabelSelector      types.String `tfsdk:"label_selector"`
	AnnotationSelector types.String `tfsdk:"annotation_selector"`
}

// imageModel is a block post_build.image.
type imageModel struct {
	Name    types.String `tfsdk:"name"`
	NewName types.String `tfsdk:"new_name"`
	NewTag  types.String `tfsdk:"new_tag"`
	Digest  types.String `tfsdk:"digest"`
}

func postBuildBlock() schema.Block {
	return schema.SingleNestedBlock{
		MarkdownDescription: "Changes the rendered objects. The provider replaces variables, then applies patches, sets images, and adds " +
			"hashes of the configuration.",
		Attributes: map[string]schema.Attribute{
			"substitute": schema.MapAttribute{
				Optional:    true,
				ElementType: types.StringType,
				MarkdownDescription: "Values of variables. They replace `${NAME}` and `${NAME:-default}` in all objects. See " +
					"[Variables](../guides/kustomize-and-yaml.md#substitute-variables).",
				Validators: []validator.Map{
					mapvalidator.KeysAre(validate.Pattern(`^[_A-Za-z][_A-Za-z0-9]*$`, "must be a name of letters, digits and underscores")),
				},
			},
			"config_hash": schema.BoolAttribute{
				Optional: true,
				MarkdownDescription: "Which workloads restart for a changed ConfigMap or Secret: all with `true`, none with `false`. " +
					"Default: Deployments that can restart safely.",
			},
		},
		Blocks: map[string]schema.Block{
			"substitute_from": referenceBlock("Variables from the entries of a Secret or a ConfigMap in the cluster. Later blocks "+
				"override earlier ones, and `substitute` overrides them all. `objects` masks what derives from a Secret.", nil),
			"patch": patchBlock(),
			"image": imageBlock(),
		},
	}
}

func patchBlock() schema.Block {
	target := map[string]schema.Attribute{}
	for name, what := range map[string]string{
		"group":     "API group of the objects",
		"version":   "API version of the objects",
		"kind":      "Kind of the objects",
		"name":      "Name of the objects",
		"namespace": "Namespace of the objects",
	} {
		target[name] = schema.StringAttribute{
			Optional:            true,
			MarkdownDescription: what + ", as a regular expression.",
		}
	}

	for name, example := range map[string]string{"label": "app=web", "annotation": "tier=front"} {
		target[name+"_selector"] = schema.StringAttribute{
			Optional:            true,
			MarkdownDescription: "Selector for the " + name + "s of the objects, such as `" + example + "`.",
		}
	}
	return schema.ListNestedBlock{
		MarkdownDescription: "Patch for the rendered objects, as in the `patches` field of a kustomization. Patches are applied in the " +
			"order of the blocks.",
		NestedObject: schema.NestedBlockObject{
			Attributes: map[string]schema.Attribute{
				"patch": schema.StringAttribute{
					Required:            true,
					MarkdownDescription: "Strategic merge patch, or list of JSON patch operations (RFC 6902), as YAML or JSON.",
					Validators:          []validator.String{stringvalidator.LengthAtLeast(1)},
				},
			},
			Blocks: map[string]schema.Block{
				"target": schema.SingleNestedBlock{
					MarkdownDescription: "Objects to patch. Each regular expression must match the whole string. Without this block, " +
						"a strategic merge patch changes the object that it names.",
					Attributes: target,
				},
			},
		},
	}
}

func imageBlock() schema.Block {
	return schema.ListNestedBlock{
		MarkdownDescription: "New name, tag or digest for an image, as in the `images` field of a kustomization.",
		NestedObject: schema.NestedBlockObject{
			Attributes: map[string]schema.Attribute{
				"name": schema.StringAttribute{
					Required:            true,
					MarkdownDescription: "Name of the image in the manifests, without a tag.",
					Validators:          []validator.String{stringvalidator.LengthAtLeast(1)},
				},
				"new_name": schema.StringAttribute{Optional: true, MarkdownDescription: "New name of the image."},
				"new_tag":  schema.StringAttribute{Optional: true, MarkdownDescription: "New tag of the image. It replaces a digest."},
				"digest": schema.StringAttribute{
					Optional:            true,
					MarkdownDescription: "New digest of the image, such as `sha256:…`. It replaces a tag.",
				},
			},
		},
		Validators: []validator.List{listvalidator.SizeAtMost(1000)},
	}
}

// postBuild converts the block "post_build" for the engine. It returns nil if the block is absent or unknown.
func (m componentModel) postBuild(ctx context.Context, diags *diag.Diagnostics) *component.PostBuild {
	model := values.ObjectAs[postBuildModel](m.PostBuild)
	if model == nil {
		return nil
	}

	build := &component.PostBuild{
		ConfigHash: model.ConfigHash.ValueBool(),
		KeepsPods:  model.ConfigHash.Equal(types.BoolValue(false)),
	}
	for name, value := range model.Substitute.Elements() {
		// A variable that is null counts as not set. An unknown one gets an empty text here, and
		// [componentModel.unresolvedVariables] names it to the engine.
		if text, ok := value.(types.String); ok && !text.IsNull() {
			if build.Substitute == nil {
				build.Substitute = map[string]string{}
			}
			build.Substitute[name] = text.ValueString()
		}
	}

	for _, from := range elementsAs[sourceOfVariables](ctx, model.SubstituteFrom, diags) {
		build.SubstituteFrom = append(build.SubstituteFrom, component.Reference{
			Kind:      from.Kind.ValueString(),
			Namespace: values.StringOr(from.Namespace, m.Namespace.ValueString()),
			Name:      from.Name.ValueString(),
			Optional:  from.Optional.ValueBool(),
		})
	}

	for _, patch := range elementsAs[patchModel](ctx, model.Patches, diags) {
		build.Patches = append(build.Patches, patch.patch())
	}

	for _, image := range elementsAs[imageModel](ctx, model.Images, diags) {
		build.Images = append(build.Images, component.Image{
			Name:    image.Name.ValueString(),
			NewName: image.NewName.ValueString(),
			NewTag:  image.NewTag.ValueString(),
			Digest:  image.Digest.ValueString(),
		})
	}
	return build
}

// patch converts a block "patch" for the engine. Its block "target" is optional.
func (p patchModel) patch() component.Patch {
	patch := component.Patch{Patch: p.Patch.ValueString()}
	target := values.ObjectAs[targetModel](p.Target)
	if target != nil {
		patch.Target = &component.PatchTarget{
			Group:              target.Group.ValueString(),
			Version:            target.Version.ValueString(),
			Kind:               target.Kind.ValueString(),
			Name:               target.Name.ValueString(),
			Namespace:          target.Namespace.ValueString(),
			LabelSelector:      target.LabelSelector.ValueString(),
			AnnotationSelector: target.AnnotationSelector.ValueString(),
		}
	}
	return patch
}

// elementsAs reads the elements of a list of blocks. It returns nil if the list is null or unknown, as with a
// dynamic block whose for_each is known only at apply.
func elementsAs[T any](ctx context.Context, list types.List, diags *diag.Diagnostics) []T {
	if list.IsNull() || list.IsUnknown() {
		return nil
	}
	var elements []T
	diags.Append(list.ElementsAs(ctx, &elements, false)...)
	return elements
}
