package examples_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	helmregistry "helm.sh/helm/v3/pkg/registry"
	"oras.land/oras-go/v2/registry/remote"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// published are the versions in which the README of an example with a registry pushes its chart.
var published = []string{"6.9.0", "6.9.1"}

// publish does what that README says before `terraform init`: it starts a registry, pushes the chart
// of the example, and signs it. It returns where the charts are.
func publish(t *testing.T, example string) string {
	t.Helper()
	charts := strings.TrimPrefix(listen(t, registry.New("", "")), "http://") + "/charts"
	signer, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	key, err := registry.PublicKey(signer)
	if err == nil {
		err = os.WriteFile(filepath.Join(example, "cosign.pub"), []byte(key), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, version := range published {
		name, digest := push(t, filepath.Join(example, "chart"), version, charts)
		repository, err := remote.NewRepository(charts + "/" + name)
		if err != nil {
			t.Fatal(err)
		}
		repository.PlainHTTP = true
		if err := registry.Sign(t.Context(), repository, digest, registry.Signature{Signer: signer}); err != nil {
			t.Fatal(err)
		}
	}
	return "oci://" + charts
}

// push is `helm package` and `helm push`. It returns the name of the chart and the digest of its manifest.
func push(t *testing.T, folder, version, charts string) (name, digest string) {
	t.Helper()
	chart, err := loader.Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	chart.Metadata.Version, chart.Metadata.AppVersion = version, version
	file, err := chartutil.Save(chart, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	archive, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	client, err := helmregistry.NewClient(helmregistry.ClientOptPlainHTTP(), helmregistry.ClientOptWriter(io.Discard))
	if err != nil {
		t.Fatal(err)
	}
	result, err := client.Push(archive, charts+"/"+chart.Name()+":"+version)
	if err != nil {
		t.Fatal(err)
	}
	return chart.Name(), result.Manifest.Digest
}
