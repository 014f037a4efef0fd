package config

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// registryModel is one "registry" block.
type registryModel struct {
	URL               types.String `tfsdk:"url"`
	Username          types.String `tfsdk:"username"`
	Password          types.String `tfsdk:"password"`
	Token             types.String `tfsdk:"token"`
	CACertificate     types.String `tfsdk:"ca_certificate"`
	ClientCertificate types.String `tfsdk:"client_certificate"`
	ClientKey         types.String `tfsdk:"client_key"`
	SSHPrivateKey     types.String `tfsdk:"ssh_private_key"`
	SSHPassphrase     types.String `tfsdk:"ssh_passphrase"`
	SSHKnownHosts     types.String `tfsdk:"ssh_known_hosts"`
	Insecure          types.Bool   `tfsdk:"insecure"`
	PlainHTTP         types.Bool   `tfsdk:"plain_http"`
	PassCredentials   types.Bool   `tfsdk:"pass_credentials"`
	RequireSignature  types.Bool   `tfsdk:"require_signature"`
	Headers           types.Map    `tfsdk:"headers"`
}

// registriesSchema returns the schema of the "registry" blocks. Credentials for sources are options of the provider,
// so that each refresh uses the current ones, and no state contains them.
func registriesSchema() schema.ListNestedBlock {
	text := func(description string, sensitive bool, validators ...validator.String) schema.StringAttribute {
		return schema.StringAttribute{
			Optional:            true,
			Sensitive:           sensitive,
			MarkdownDescription: description,
			Validators:          append(validators, stringvalidator.LengthAtLeast(1)),
		}
	}
	alsoRequires := func(names ...string) validator.String {
		var all []path.Expression
		for _, name := range names {
			all = append(all, path.MatchRelative().AtParent().AtName(name))
		}
		return stringvalidator.AlsoRequires(all...)
	}

	return schema.ListNestedBlock{
		MarkdownDescription: "Credentials and certificates for the servers of sources. For each source, the provider uses the block with " +
			"the longest matching `url`. Without one, it falls back to the logins of Docker, Helm, AWS and Google Cloud.",
		NestedObject: schema.NestedBlockObject{Attributes: map[string]schema.Attribute{
			"url": schema.StringAttribute{
				Required: true,
				MarkdownDescription: "Beginning of the source URLs, such as `https://charts.example.com/team`, " +
					"`oci://registry.example.com`, `s3://charts` or `ssh://git.example.com`. It matches whole folders only. " +
					"`ssh://git.example.com` also matches `git@git.example.com:PATH`.",
				Validators: []validator.String{
					validate.URL(`^((https?|oci|s3|gs)://[^/\s@]+|ssh://[^/\s]+)(/\S*)?$`, "must be a URL that begins with https://, http://, "+
						"oci://, s3://, gs:// or ssh://, without a user name. Set the user name in the username argument"),
				},
			},
			"username": text("User name. For a bucket, the access key.", false, alsoRequires("password")),
			"password": text("Password, or a token that is used as a password. For a bucket, the secret key.", true, alsoRequires("username")),
			"token": text("Bearer token, instead of a user name and a password. For git on GitHub or GitLab, put the token into "+
				"`password` instead. For a bucket, the session token, in addition to both keys. "+
				"For `gs://`, an access token without keys.", true),
			"ca_certificate": text("PEM-encoded CA certificates for the server, instead of those of the machine.", false,
				stringvalidator.ConflictsWith(path.MatchRelative().AtParent().AtName("insecure"))),
			"client_certificate": text("PEM-encoded client certificate.", false, alsoRequires("client_key")),
			"client_key":         text("PEM-encoded key of the client certificate.", true, alsoRequires("client_certificate")),
			"ssh_private_key":    text("Private key for git over SSH, in the format of `ssh-keygen`.", true, alsoRequires("ssh_known_hosts")),
			"ssh_passphrase":     text("Passphrase of the private key, if it has one.", true, alsoRequires("ssh_private_key")),
			"ssh_known_hosts": text("Keys of the SSH server, in the format of `known_hosts`. The provider refuses a server with "+
				"another key.", false,
				alsoRequires("ssh_private_key")),
			"insecure": schema.BoolAttribute{
				Optional:            true,
				MarkdownDescription: "If `true`, the provider accepts any certificate of the server. Default: `false`.",
			},
			"plain_http": schema.BoolAttribute{
				Optional:            true,
				MarkdownDescription: "If `true`, the provider connects to an OCI registry without TLS. Default: `false`.",
			},
			"pass_credentials": schema.BoolAttribute{
				Optional: true,
				MarkdownDescription: "If `true`, the provider also sends the credentials to other hosts that the index of a Helm " +
					"repository names. Default: `false`.",
			},
			"require_signature": schema.BoolAttribute{
				Optional: true,
				MarkdownDescription: "If `true`, the provider refuses charts and OCI artifacts from this server if their source does " +
					"not set `verify`. Enable it if you rely on signatures, so that no source can leave them out. Default: `false`.",
			},
			"headers": schema.MapAttribute{
				Optional:    true,
				Sensitive:   true,
				ElementType: types.StringType,
				MarkdownDescription: "Headers for all requests to the server, such as `{ PRIVATE-TOKEN = var.token }`. No other server " +
					"gets them, even after a redirect.",
			},
		}},
	}
}

// registries reads the "registry" blocks. If any part of them is known only at apply, it returns none, and unknown is
// true.
func (m providerModel) registries(ctx context.Context) (all source.Registries, unknown bool) {
	if len(values.UnknownNames(ctx, map[string]attr.Value{"registry": m.Registries})) > 0 {
		return nil, true
	}

	for _, element := range m.Registries.Elements() {
		block, isObject := element.(types.Object)
		if !isObject {
			continue
		}

		model := values.ObjectAs[registryModel](block)
		all = append(all, source.Registry{
			URL:               model.URL.ValueString(),
			Username:          model.Username.ValueString(),
			Password:          model.Password.ValueString(),
			Token:             model.Token.ValueString(),
			CACertificate:     model.CACertificate.ValueString(),
			ClientCertificate: model.ClientCertificate.ValueString(),
			ClientKey:         model.ClientKey.ValueString(),
			SSHPrivateKey:     model.SSHPrivateKey.ValueString(),
			SSHPassphrase:     model.SSHPassphrase.ValueString(),
			SSHKnownHosts:     model.SSHKnownHosts.ValueString(),
			Insecure:          model.Insecure.ValueBool(),
			PlainHTTP:         model.PlainHTTP.ValueBool(),
			PassCredentials:   model.PassCredentials.ValueBool(),
			RequireSignature:  model.RequireSignature.ValueBool(),
			Headers:           values.Texts(model.Headers),
		})
	}
	return all, false
}
