package provider

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestCredentialsOfAResource(t *testing.T) {
	t.Parallel()
	const chart, other = "oci://registry.example/team/web", "oci://registry.example/others/web"
	shared := source.Registries{{URL: "oci://registry.example", Token: "shared"}, {URL: chart, Token: "shared", Insecure: true, RequireSignature: true, Headers: map[string]string{"Key": "shared"}}}
	own := source.Registry{Username: "me", Password: "mine", CACertificate: "ca", ClientCertificate: "cert", ClientKey: "key", PassCredentials: true}
	got := withCredentials(shared, own, source.RepositoryChart{Repository: "oci://registry.example/team/", Name: "web"})
	own.URL, own.RequireSignature = chart, true
	if diff := cmp.Diff(source.Registries{own, shared[0]}, source.Registries{got.For(chart), got.For(other)}); diff != "" {
		t.Error(diff)
	}
}

// The plugins helm-s3 and helm-gcs ignore repository_username and repository_password. Here, they are the bucket's keys.
func TestCredentialsOfAResourceReachTheBucketOfItsChart(t *testing.T) {
	t.Parallel()
	own := source.Registry{Username: "access-key", Password: "secret-key"}
	for _, repository := range []string{"s3://team/charts", "gs://team/charts"} {
		registries := withCredentials(nil, own, source.RepositoryChart{Repository: repository, Name: "web"})
		for _, file := range []string{"/index.yaml", "/web-1.0.0.tgz"} {
			if got := registries.For(repository + file); got.Username != own.Username || got.Password != own.Password {
				t.Errorf("%s%s gets the keys %q and %q", repository, file, got.Username, got.Password)
			}
		}
	}
}

func TestCredentialFiles(t *testing.T) {
	t.Parallel()
	const pem = "-----BEGIN hidden"
	file := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(file, []byte(pem), 0o600); err != nil {
		t.Fatal(err)
	}
	var diags diag.Diagnostics
	got := credentialsModel{RepositoryCAFile: types.StringValue(file), RepositoryCertFile: types.StringValue(""), RepositoryKeyFile: types.StringValue(pem)}.credentials(&diags)
	if got.CACertificate != pem || len(diags) != 1 || diags[0].Summary() != "Invalid repository_key_file" || strings.Contains(diags[0].Detail(), "hidden") {
		t.Errorf("got %q with %v", got.CACertificate, diags)
	}
}

func TestAMissingCertificateFileNamesTheRegistryBlock(t *testing.T) {
	t.Parallel()
	missing := types.StringValue(filepath.Join(t.TempDir(), "later.pem"))
	for want, model := range map[string]credentialsModel{
		"ca_certificate":     {RepositoryCAFile: missing},
		"client_certificate": {RepositoryCertFile: missing},
		"client_key":         {RepositoryKeyFile: missing},
	} {
		var diags diag.Diagnostics
		model.credentials(&diags)
		if len(diags) != 1 || !strings.Contains(diags[0].Detail(), want+" in a registry block") {
			t.Errorf("%s: got %v", want, diags)
		}
	}
}
