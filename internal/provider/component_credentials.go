package provider

import (
	"os"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/setvalidator"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
)

// credentialsModel contains the credentials that a resource has for its own source, and the downloads
// that it trusts. As in helm_release, an empty text is the same as none.
type credentialsModel struct {
	RepositoryUsername types.String `tfsdk:"repository_username"`
	RepositoryPassword types.String `tfsdk:"repository_password"`
	RepositoryCAFile   types.String `tfsdk:"repository_ca_file"`
	RepositoryCertFile types.String `tfsdk:"repository_cert_file"`
	RepositoryKeyFile  types.String `tfsdk:"repository_key_file"`
	PassCredentials    types.Bool   `tfsdk:"pass_credentials"`
	AcceptChartDigests types.Set    `tfsdk:"accept_chart_digests"`
}

var credentialAttributes = map[string]schema.Attribute{
	"repository_username": schema.StringAttribute{
		Optional: true,
		MarkdownDescription: "User name for the server of a `helm_chart`, `oci`, `http` or `git` source. It takes precedence over the " +
			"provider's `registry` block.",
	},
	"repository_password": schema.StringAttribute{
		Optional:  true,
		Sensitive: true,
		MarkdownDescription: "Password for the server of the source. Terraform keeps it in its state. To avoid that, use the " +
			"provider's `registry` block.",
	},
	"repository_ca_file": schema.StringAttribute{
		Optional:            true,
		MarkdownDescription: "Path of a PEM file with the CA certificates for the server of the source.",
	},
	"repository_cert_file": schema.StringAttribute{
		Optional:            true,
		MarkdownDescription: "Path of a PEM file with a client certificate for the server of the source.",
	},
	"repository_key_file": schema.StringAttribute{
		Optional:            true,
		MarkdownDescription: "Path of a PEM file with the key of the client certificate.",
	},
	"pass_credentials": schema.BoolAttribute{
		Optional: true,
		MarkdownDescription: "If `true`, the provider also sends `repository_username` and `repository_password` to other hosts that the " +
			"index of a Helm repository names. Default: `false`.",
	},
	"accept_chart_digests": schema.SetAttribute{
		Optional:    true,
		ElementType: types.StringType,
		Validators:  []validator.Set{setvalidator.ValueStringsAre(validate.Digest())},
		MarkdownDescription: "Digests of chart archives to accept even if the index of their Helm repository lists a different digest. " +
			"This also applies to dependencies. The error about such an archive gives the value to set.",
	},
}

// ownAccess is what a resource adds to the provider's settings for downloads.
type ownAccess struct {
	source.Registry
	acceptedDigests []string
}

// credentials converts the attributes, and reads the PEM files that they name.
func (m credentialsModel) credentials(diags *diag.Diagnostics) ownAccess {
	// inRegistry is the argument of the provider's registry block that takes the content of the same file.
	read := func(attribute, inRegistry string, file types.String) string {
		if file.ValueString() == "" {
			return ""
		}
		content, err := os.ReadFile(source.LocalPath(file.ValueString()))
		if err != nil || !strings.Contains(string(content), "-----BEGIN ") {
			// The path is left out, because it may be the key itself.
			diags.AddAttributeError(path.Root(attribute), "Invalid "+attribute,
				"The file cannot be read, or is not in PEM format. Set the path of the file, not its content. "+
					"If this run creates the file, pass its content as "+inRegistry+" in a registry block of the provider instead.")
		}
		return string(content)
	}

	return ownAccess{
		acceptedDigests: sortedTexts(m.AcceptChartDigests),
		Registry: source.Registry{
			Username:          m.RepositoryUsername.ValueString(),
			Password:          m.RepositoryPassword.ValueString(),
			PassCredentials:   m.PassCredentials.ValueBool(),
			CACertificate:     read("repository_ca_file", "ca_certificate", m.RepositoryCAFile),
			ClientCertificate: read("repository_cert_file", "client_certificate", m.RepositoryCertFile),
			ClientKey:         read("repository_key_file", "client_key", m.RepositoryKeyFile),
		},
	}
}

// withCredentials returns the provider's registry blocks, with an added entry for each address of a source. In
// these entries, the resource's own credentials replace those of the provider. All other settings of the provider
// still apply, such as require_signature.
func withCredentials(registries source.Registries, own source.Registry, from source.Source) source.Registries {
	if own.Username+own.Password+own.CACertificate+own.ClientCertificate == "" {
		return registries // The resource has no credentials.
	}

	all := slices.Clone(registries)
	for _, address := range addressesOf(from) {
		merged := registries.For(address)
		merged.URL = address
		if own.Username != "" || own.Password != "" {
			// The login of the resource replaces the whole login of the provider, also if that is a token.
			merged.Username = own.Username
			merged.Password = own.Password
			merged.Token = ""
			if own.PassCredentials && !merged.PassCredentials {
				// pass_credentials also sends the headers to other hosts that the index of a Helm repository names.
				// They are secrets of the provider, so a resource cannot allow that.
				merged.Headers = nil
			}
			merged.PassCredentials = own.PassCredentials
		}
		if own.CACertificate != "" {
			// A resource that names a CA wants the server verified, even if the provider accepts any certificate.
			merged.CACertificate = own.CACertificate
			merged.Insecure = false
		}
		if own.ClientCertificate != "" {
			merged.ClientCertificate = own.ClientCertificate
			merged.ClientKey = own.ClientKey
		}
		// Of two entries for the same URL, the later one counts.
		all = append(all, merged)
	}
	return all
}

// addressesOf returns the URLs for which a source looks up its registry block. It returns nil for the kinds of
// source that take no credentials from the resource, such as a bucket.
func addressesOf(from source.Source) []string {
	switch from := from.(type) {
	case source.RepositoryChart:
		// The longest matching URL wins, and the provider may have a block for this very chart.
		return []string{from.Repository, strings.TrimSuffix(from.Repository, "/") + "/" + from.Name}
	case source.OCI:
		return []string{from.URL}
	case source.HTTP:
		return []string{from.URL}
	case source.Git:
		return []string{from.URL}
	}
	return nil
}

// sourceWithAccess adds the credentials of the provider and those of the resource to a source on a
// server. If the provider's are known only at apply, unknown says so, and the source gets none.
func (c *providerData) sourceWithAccess(
	from source.Source, own ownAccess,
) (accessible source.Source, unknown []string) {
	// From now on, messages mask the credentials of the resource.
	c.secrets.Add(source.Registries{own.Registry}.Secrets())

	fetched, isFetched := from.(source.Fetched)
	if !isFetched {
		return from, nil // The source is on no server, like a local directory.
	}
	if c.settings.RegistriesUnknown {
		return from, []string{registryBlocks}
	}

	registries := withCredentials(c.settings.Registries, own.Registry, from)
	return fetched.With(c.downloader(registries, own)), nil
}

// downloader returns the settings for downloads. All components share the cache and the indexes of Helm repositories.
func (c *providerData) downloader(registries source.Registries, own ownAccess) source.Downloader {
	return source.Downloader{
		Registries:      registries,
		Cache:           c.sources,
		Indexes:         &c.indexes,
		AcceptedDigests: own.acceptedDigests,
	}
}

// registryBlocks stands in a list of unknown inputs, which the user reads.
const registryBlocks = "the registry blocks of the provider"

// giveAccess adds credentials to the source of a component, and to the charts and kustomize bases that it refers to.
// Those of the resource are only for the source. unknown is as in [providerData.sourceWithAccess].
func (c *providerData) giveAccess(comp *component.Component, own ownAccess) (unknown []string) {
	comp.Source, unknown = c.sourceWithAccess(comp.Source, own)
	if comp.Charts == nil && !comp.AllowRemoteBases {
		// Without dependency_update and allow_remote_bases, nothing but the source is downloaded.
		return unknown
	}
	if c.settings.RegistriesUnknown {
		return []string{registryBlocks}
	}

	access := c.downloader(c.settings.Registries, own)
	comp.Bases = access
	if comp.Charts != nil {
		// Charts must stay nil without dependency_update, because that forbids the download.
		comp.Charts = access
	}
	return unknown
}
