package source

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
)

func TestTheAdviceForAnUnknownCertificate(t *testing.T) {
	const advice = "unknown authority. Set ca_certificate in a registry block of the provider"
	server := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(server.Close)
	inRegistry := ociScheme + strings.TrimPrefix(server.URL, "https://")
	c := newClouds(t)
	c.set(bucket.Logins()...)
	c.set("AWS_ENDPOINT_URL_S3=" + server.URL)

	for name, test := range map[string]struct {
		url    string
		source Fetched
	}{
		"git":                   {server.URL, Git{URL: server.URL + "/shop.git", Branch: "main"}},
		"HTTP":                  {server.URL, HTTP{URL: server.URL + "/shop.yaml"}},
		"an OCI artifact":       {inRegistry, OCI{URL: inRegistry + "/shop", Tag: "latest"}},
		"a bucket":              {server.URL, Bucket{Endpoint: server.URL, Name: "team"}},
		"a Helm repository":     {server.URL, RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0"}},
		"a chart in a registry": {inRegistry, RepositoryChart{Repository: inRegistry, Name: "page", Version: "1.0.0"}},
		"a chart in a bucket":   {"s3://team", RepositoryChart{Repository: "s3://team/charts", Name: "page", Version: "1.0.0"}},
	} {
		t.Run(name, func(t *testing.T) {
			load := func(ca []byte) error {
				block := Registry{URL: test.url}
				if ca != nil {
					block.CACertificate = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca}))
				}
				_, err := test.source.With(Downloader{Registries: Registries{block}}).Load(t.Context())
				return err
			}

			err := load(nil)
			wantError(t, err, advice)
			if strings.Contains(err.Error(), "insecure") {
				t.Errorf("the error advises to skip the check: %v", err)
			}
			wantError(t, load(anotherCA(t)), "unknown authority. Add the server's CA to ca_certificate")

			// The server has no files, so its answer is an error, too.
			if err := load(server.Certificate().Raw); err == nil || strings.Contains(err.Error(), "certificate") {
				t.Errorf("after following the advice, got %v", err)
			}
		})
	}

	t.Run("an archive of Flux has no registry block", func(t *testing.T) {
		locate := func(context.Context) (FluxPlace, error) { return FluxPlace{URL: server.URL}, nil }
		_, err := FluxArtifact{Object: "shop", Locate: locate}.Load(t.Context())
		if err == nil || !strings.HasSuffix(err.Error(), "unknown authority") {
			t.Errorf("got %v", err)
		}
	})
}

// anotherCA returns a certificate that has signed that of no server.
func anotherCA(t *testing.T) []byte {
	t.Helper()
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	return der
}
