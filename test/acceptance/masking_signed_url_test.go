package acceptance

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// The version of a chart is resolved before anything else of the component is read.
func TestAccErrorsHideTheSignatureOfARepository(t *testing.T) {
	const signature = "k3Zp9QvX7w"
	server := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(server.Close)
	s := newStory(t, "signedurl")
	s.file("url.tf", `locals { repository = "`+server.URL+`?sig=`+signature+`" }`)
	s.file("main.tf", webComponent(`source = { helm_chart = { repository = local.repository, name = "web", version = "1.0.0" } }`))
	said := unwrapped(s.refused())
	s.expectSays(said, "reading index.yaml", "404")
	if strings.Contains(said, signature) {
		t.Errorf("the error has the signature:\n%s", said)
	}
}
