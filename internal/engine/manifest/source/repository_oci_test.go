package source

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	helmregistry "helm.sh/helm/v4/pkg/registry"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/registry/remote"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// publisher pushes manifests and indexes into the repository of the chart page 1.0.0.
type publisher struct {
	*testing.T
	chart      RepositoryChart
	repository *remote.Repository
}

func newPublisher(t *testing.T) publisher {
	t.Helper()
	_, address, known := openRegistry(t, nil)
	chart := RepositoryChart{Repository: address, Name: "page", Version: "1.0.0", Access: Downloader{Registries: known}}
	repository, err := known.ociRepository(chart.address())
	if err != nil {
		t.Fatal(err)
	}
	return publisher{t, chart, repository}
}

func (p publisher) must(pushed ocispec.Descriptor, err error) ocispec.Descriptor {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
	return pushed
}

func (p publisher) layer(mediaType string, content []byte) ocispec.Descriptor {
	return p.must(oras.PushBytes(p.Context(), p.repository, mediaType, content))
}

func (p publisher) manifest(layers ...ocispec.Descriptor) ocispec.Descriptor {
	return p.must(oras.PackManifest(p.Context(), p.repository, oras.PackManifestVersion1_0, "",
		oras.PackManifestOptions{Layers: layers}))
}

func (p publisher) page(mediaType, version string) ocispec.Descriptor {
	_, archive := packaged(p.T, page(version))
	return p.manifest(p.layer(mediaType, archive))
}

func (p publisher) image() ocispec.Descriptor {
	return p.manifest(p.layer(ocispec.MediaTypeImageLayerGzip, []byte("a program")))
}

func (p publisher) indexText(members ...ocispec.Descriptor) []byte {
	index := ocispec.Index{MediaType: ocispec.MediaTypeImageIndex, Manifests: members}
	index.SchemaVersion = 2
	text, err := json.Marshal(index)
	if err != nil {
		p.Fatal(err)
	}
	return text
}

// index pushes an index, and gives it the tag of the chart.
func (p publisher) index(members ...ocispec.Descriptor) ocispec.Descriptor {
	return p.must(oras.TagBytes(p.Context(), p.repository, ocispec.MediaTypeImageIndex, p.indexText(members...), "1.0.0"))
}

func TestAChartBelowAnIndex(t *testing.T) {
	const noChart = "the artifact is not a Helm chart"
	for name, test := range map[string]struct {
		publish func(p publisher)
		want    string
	}{
		"it follows an image":    {func(p publisher) { p.index(p.image(), p.page(chartLayer, "1.0.0")) }, ""},
		"it has the former type": {func(p publisher) { p.index(p.page(helmregistry.LegacyChartLayerMediaType, "1.0.0")) }, ""},
		"the first chart counts": {func(p publisher) { p.index(p.page(chartLayer, "1.0.0"), p.page(chartLayer, "2.0.0")) }, ""},
		"its version is checked": {func(p publisher) { p.index(p.page(chartLayer, "2.0.0"), p.page(chartLayer, "1.0.0")) }, "2.0.0"},
		"there is only an image": {func(p publisher) { p.index(p.image()) }, noChart},
		"it is two levels deep":  {func(p publisher) { p.index(p.index(p.page(chartLayer, "1.0.0"))) }, noChart},
		"the search has a limit": {func(p publisher) {
			images := slices.Repeat([]ocispec.Descriptor{p.image()}, maxMembers)
			p.index(append(images, p.page(chartLayer, "1.0.0"))...)
		}, "no chart among its first 100 manifests"},
		"its manifest is too large": {func(p publisher) {
			layer := p.layer(chartLayer, []byte("a chart"))
			layer.Annotations = map[string]string{"padding": strings.Repeat("a", maxManifest)}
			p.repository.MaxMetadataBytes = 2 * maxManifest
			p.index(p.manifest(layer))
		}, "the manifest is too large"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPublisher(t)
			test.publish(p)
			expectChart(t.Context(), t, p.chart, test.want)
		})
	}
}

func TestAnIndexCannotNameATag(t *testing.T) {
	p := newPublisher(t)
	member := p.page(chartLayer, "1.0.0")
	if err := p.repository.Tag(t.Context(), member, "moving"); err != nil {
		t.Fatal(err)
	}
	member.Digest = "moving"
	// This registry would refuse the text under the type of an index.
	p.must(oras.TagBytes(t.Context(), p.repository, ocispec.MediaTypeImageManifest, p.indexText(member), "1.0.0"))
	expectChart(t.Context(), t, p.chart, "the OCI index has an invalid digest")
}

func TestThePinAndTheSignatureAreThoseOfTheIndex(t *testing.T) {
	p := newPublisher(t)
	member := p.page(chartLayer, "1.0.0")
	index := p.index(member).Digest.String()
	if pin := resolved(t, p.chart); pin.Digest != index {
		t.Errorf("the pin is %+v, want the digest %s", pin, index)
	}

	key := signers(t)["ECDSA"]
	p.chart.Verify.CosignKey = publicKey(t, key)
	sign(t, p.chart.Access.Registries, p.chart.address(), member.Digest.String(), registry.Signature{Signer: key})
	expectChart(t.Context(), t, p.chart, "the artifact is not signed")
	sign(t, p.chart.Access.Registries, p.chart.address(), index, registry.Signature{Signer: key})
	expectChart(t.Context(), t, p.chart, "")
}

func TestTheProvenanceBelowAnIndexIsThatOfTheChart(t *testing.T) {
	p := newPublisher(t)
	signer, public := pgpSigner(t)
	_, archive, signature := signedChart(t, signer)
	chart := p.layer(chartLayer, archive)
	provenance := p.layer(provenanceLayer, signature)
	p.chart.Verify.Keyring = public

	p.index(p.manifest(provenance), p.manifest(chart))
	expectChart(t.Context(), t, p.chart, "the registry has no provenance file for it")
	p.index(p.image(), p.manifest(chart, provenance))
	expectChart(t.Context(), t, p.chart, "")
}

// A JSON decoder fills the fields that it can read, even if another one has the wrong type.
func TestAManifestThatIsOnlyPartlyReadable(t *testing.T) {
	_, err := parseManifest([]byte(`{"schemaVersion": "two", "layers": [{"mediaType": "text/yaml"}]}`))
	wantError(t, err, "the manifest cannot be read")

	_, address, known := openRegistry(t, func(http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			index := `{"schemaVersion": "two", "manifests": [{"digest": "` + digestOf(nil) + `"}]}`
			w.Header().Set("Content-Type", ocispec.MediaTypeImageIndex)
			w.Header().Set("Docker-Content-Digest", digestOf([]byte(index)))
			_, _ = w.Write([]byte(index))
		})
	})
	repository, err := known.ociRepository(address + "/page")
	if err != nil {
		t.Fatal(err)
	}
	_, err = chartManifestOf(t.Context(), repository, "1.0.0")
	wantError(t, err, "the manifest cannot be read")
}
