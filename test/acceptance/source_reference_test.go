package acceptance

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// A URL and a tag that get other content: a saved plan applies what it showed, whatever has come since, and the
// next plan shows that.
func TestAccMoving(t *testing.T) {
	acceptance(t)
	var given atomic.Pointer[string]
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("ETag", fmt.Sprintf("%q", *given.Load()))
		_, _ = w.Write([]byte(textMap(*given.Load())))
	}))
	t.Cleanup(server.Close)
	address, repository := artifacts(t)
	for name, test := range map[string]struct {
		source  string
		publish func(t *testing.T, text string)
	}{
		"url": {fmt.Sprintf("http = { url = %q }", server.URL+"/app.yaml"), func(_ *testing.T, text string) { given.Store(&text) }},
		"tag": {fmt.Sprintf(`oci = { url = %q, tag = "latest" }`, address),
			func(t *testing.T, text string) { pushArtifact(t, repository, text, "latest") }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "moving-"+name)
			s.option(artifactsBlock(address))
			s.file("main.tf", webComponent("source = { "+test.source+" }"))
			expect := func(want string) {
				t.Helper()
				if got := s.field("ConfigMap/NAMESPACE/app", "data", "text"); got != want {
					t.Errorf("the text is %v, want %s", got, want)
				}
			}
			saved := func() string { return s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan") }

			test.publish(t, "zero")
			s.expectSays(s.plan("-out=saved.tfplan"), "The source of component NAMESPACE/web is not pinned")
			test.publish(t, "one")
			s.expectSays(s.applySaved(failure), "inconsistent final plan", ".artifact.digest")
			s.expectGone("Secret/NAMESPACE/component.web")

			// The server of a URL no longer has what an update has planned, but the cache does.
			s.onOneMachine()
			s.plan("-out=saved.tfplan")
			s.applySaved(0)
			test.publish(t, "two")
			expect("one")

			s.expectSays(s.plan("-out=saved.tfplan"), `"one" -> "two"`)
			test.publish(t, "three")
			saved()
			expect("two")

			s.expectSays(s.plan(), `"two" -> "three"`)
			s.apply()
			expect("three")
			s.destroy()
		})
	}
}

var loopback = regexp.MustCompile(`127\.0\.0\.1:\d+`)

// An artifact that has to be signed is refused while it is not, and nothing of it is applied.
func TestAccUnsigned(t *testing.T) {
	signer, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	key, err := registry.PublicKey(signer)
	if err != nil {
		t.Fatal(err)
	}
	address, repository := artifacts(t)
	digest := pushArtifact(t, repository, "one", "v1.0.0")
	s := newStory(t, "unsigned")
	s.option(artifactsBlock(address, "require_signature = true"))
	s.file("cosign.pub", key)
	s.file("main.tf", webComponent(fmt.Sprintf(`source = {
    oci = {
      url    = %q
      tag    = "v1.0.0"
      verify = { cosign_key = file("cosign.pub") }
    }
  }`, address)))
	s.golden("artifact-unsigned", loopback.ReplaceAllString(problems(s.refused()), "registry.example.com"))
	s.expectNothingApplied()
	if err := registry.Sign(t.Context(), repository, digest, registry.Signature{Signer: signer}); err != nil {
		t.Fatal(err)
	}
	s.apply()

	// Neither a typo nor an omission switches the check off.
	s.replace("main.tf", "verify =", "verfiy =")
	s.expectSays(s.refused(), "Unknown key source.oci.verfiy")
	s.replace("main.tf", "verfiy =", "# verify =")
	s.expectSays(s.refused(), "the provider requires signatures for this registry")
	s.replace("main.tf", "# verify =", "verify =")

	// An import has the key again.
	s.removeFile("terraform.tfstate")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	s.expectEmptyPlan()
	s.destroy()
}
