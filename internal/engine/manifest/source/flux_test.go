package source

import (
	"archive/tar"
	"context"
	"crypto/sha512"
	"fmt"
	"testing"
)

func TestWhichArchiveIsThatOfFlux(t *testing.T) {
	right := tarred(t, tar.Header{Name: "app/a.yaml", Linkname: "right"})
	wrong := tarred(t, tar.Header{Name: "app/a.yaml", Linkname: "wrong"})
	const mismatch = "has the wrong digest"
	for name, c := range map[string]struct {
		// A URL that is no Service has no way through the API server.
		direct, through []byte
		digest, want    string
	}{
		"the URL has it":                   {right, nil, digestOf(right), ""},
		"the controller uses SHA-512":      {right, nil, fmt.Sprintf("sha512:%x", sha512.Sum512(right)), ""},
		"the URL has another one":          {wrong, nil, digestOf(right), mismatch},
		"the Service has it":               {right, wrong, digestOf(right), ""},
		"another server has its name":      {wrong, right, digestOf(right), ""},
		"the Service has another one, too": {wrong, wrong, digestOf(right), mismatch},
		"the digest is malformed":          {right, nil, "md5:0", "cannot be checked"},
	} {
		t.Run(name, func(t *testing.T) {
			place := FluxPlace{URL: served(t, c.direct)}
			if c.through != nil {
				place.Through = func(context.Context, int64) ([]byte, error) { return c.through, nil }
			}
			locate := func(context.Context) (FluxPlace, error) { return place, nil }
			artifact, err := FluxArtifact{Object: place.URL, Digest: c.digest, Locate: locate}.Load(t.Context())
			wantOutcome(t, err, c.want)
			if err == nil && read(t, artifact)["app/a.yaml"] != "right" {
				t.Errorf("got %v", read(t, artifact))
			}
		})
	}
}

func TestWhatAnArchiveOfFluxContains(t *testing.T) {
	files := tarred(t, tar.Header{Name: "app/a.yaml", Linkname: "a"})
	for isChart, want := range map[bool]string{false: "app/a.yaml", true: "a.yaml"} {
		got, err := FluxArtifact{Chart: isChart}.unpackArchive(t.Context(), files)
		if _, has := got[want]; !has || err != nil {
			t.Errorf("it lacks %s: %v", want, err)
		}
	}
}
