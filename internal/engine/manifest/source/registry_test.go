package source

import (
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"oras.land/oras-go/v2/registry/remote/errcode"
)

// The name of the host alone is not enough: another port is another server.
func TestCredentialsDoNotFollowARedirect(t *testing.T) {
	var asked, shown bool
	elsewhere := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked, shown = true, shown || r.Header.Get("Authorization") != "" || r.Header.Get("X-Token") != ""
		_, _ = io.WriteString(w, "kind: X")
	}))
	t.Cleanup(elsewhere.Close)
	server := httptest.NewServer(asksForPassword(http.RedirectHandler(elsewhere.URL, http.StatusFound)))
	t.Cleanup(server.Close)
	known := Registries{{URL: server.URL, Username: "me", Password: "a-password", Headers: map[string]string{"X-Token": "a-token"}}}
	if _, err := (HTTP{URL: server.URL, Access: Downloader{Registries: known}}).Load(t.Context()); err != nil || !asked {
		t.Fatalf("the file was not fetched: %v", err)
	}
	if shown {
		t.Error("the other server saw credentials")
	}
}

// The longest prefix that ends at a slash decides.
func TestWhichRegistryIsMeant(t *testing.T) {
	known := Registries{{URL: "https://charts.example", Username: "all"}, {URL: "https://charts.example/team/", Username: "team"},
		{URL: "oci://r.example", Username: "oci"}}
	for address, want := range map[string]string{
		"https://charts.example":          "all",
		"https://charts.example/x":        "all",
		"https://charts.example/team":     "team",
		"https://charts.example/team/a":   "team",
		"https://charts.example/teammate": "all",
		"https://charts.example.org":      "",
		"http://charts.example":           "",
		"oci://r.example/a":               "oci",
		"https://Charts.Example:443/team": "team",
		"https://charts.example:8443":     "",
		"https://me@charts.example/x":     "all",
	} {
		if got := known.For(address).Username; got != want {
			t.Errorf("%s is that of %q, want %q", address, got, want)
		}
	}
}

func TestRequestsShareTheirConnection(t *testing.T) {
	server := serving(t, httptest.NewTLSServer, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, r.RemoteAddr)
	}))
	clients := map[string]bool{}
	for range 3 {
		client, err := Downloader{Registries: Registries{{URL: server.URL, Insecure: true}}}.fetch(t.Context(), server.URL, server.URL, 100)
		if err != nil {
			t.Fatal(err)
		}
		clients[string(client)] = true
	}
	if len(clients) != 1 {
		t.Errorf("the requests came from %v", clients)
	}
	// Other settings do not get that connection.
	_, err := Downloader{Registries: Registries{{URL: server.URL}}}.fetch(t.Context(), server.URL, server.URL, 100)
	wantError(t, err, "certificate")
}

func TestWhichURLsHaveTheSameHost(t *testing.T) {
	for other, want := range map[string]bool{
		"https://Charts.Example:443/b": true,
		"http://charts.example/a":      false,
		"https://charts.example:8443":  false,
		"https://cdn.charts.example":   false,
		"https://charts.example:port":  false,
		"":                             false,
	} {
		if sameHost("https://charts.example/a", other) != want || sameHost(other, "https://charts.example/a") != want {
			t.Errorf("%q: want %t", other, want)
		}
	}
}

func TestWhichCredentialsARequestGets(t *testing.T) {
	for name, c := range map[string]struct {
		block Registry
		want  string
	}{
		"none":            {Registry{}, ""},
		"a token":         {Registry{Token: "a"}, "Bearer a"},
		"only a name":     {Registry{Username: "a"}, "Basic YTo="},
		"only a password": {Registry{Password: "a"}, "Basic OmE="},
	} {
		request := &http.Request{Header: http.Header{}}
		c.block.authorize(request)
		if got := request.Header.Get("Authorization"); got != c.want || c.block.hasLogin() != (c.want != "") {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestTheLimitOfADownload(t *testing.T) {
	const limit = 3
	for name, c := range map[string]struct {
		body      string
		announced int64
		want      string
	}{
		"it has the limit":           {"abc", 3, ""},
		"it announces one byte more": {"", 4, "is larger than"},
		"it sends one byte more":     {"abcd", -1, "is larger than"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := readBody(&http.Response{ContentLength: c.announced, Body: io.NopCloser(strings.NewReader(c.body))}, limit)
			wantOutcome(t, err, c.want)
		})
	}
}

func TestTheLastOfEqualBlocksWins(t *testing.T) {
	known := Registries{{URL: "https://charts.example/", Username: "first"}, {URL: "https://charts.example", Username: "last"}}
	if got := known.For("https://charts.example/a").Username; got != "last" {
		t.Errorf("got %q", got)
	}
}

func TestWhyARequestHasNoLogin(t *testing.T) {
	for want, block := range map[string]Registry{
		"No registry block matches":   {},
		"has no credentials":          {URL: "a"},
		"did not accept the headers":  {URL: "a", Headers: map[string]string{"X-Token": "a"}},
		"did not get the credentials": {URL: "a", Password: "a"},
	} {
		refusal := &http.Response{StatusCode: http.StatusForbidden, Request: httptest.NewRequest(http.MethodGet, "/", nil)}
		wantError(t, block.explainFailure(refusal, loginAdvice), want)
	}
}

func TestRedirectsHaveALimit(t *testing.T) {
	request := httptest.NewRequest(http.MethodGet, "/", nil)
	for count, isRefused := range map[int]bool{maxRedirects - 1: false, maxRedirects: true} {
		if err := withoutCredentials(request, slices.Repeat([]*http.Request{request}, count)); (err != nil) != isRefused {
			t.Errorf("after %d redirects, got %v", count, err)
		}
	}
}

func TestCertificatesThatCannotBeRead(t *testing.T) {
	for want, block := range map[string]Registry{
		"ca_certificate in the registry block": {CACertificate: "ca.pem"},
		"client_certificate and client_key":    {ClientCertificate: "client.pem"},
	} {
		_, err := block.clientFor("")
		wantError(t, err, want)
	}
}

func TestWhichSettingsOfABlockAreSecret(t *testing.T) {
	known := Registries{
		{URL: "https://a", Username: "me", Password: "password", CACertificate: "ca", ClientCertificate: "certificate", ClientKey: "key"},
		{Token: "token", SSHPrivateKey: "ssh", SSHPassphrase: "phrase", Headers: map[string]string{"X-Token": "header"}},
	}
	if diff := cmp.Diff([]string{"password", "key", "token", "ssh", "phrase", "header"}, known.Secrets()); diff != "" {
		t.Error(diff)
	}
}

func TestNoErrorOfARequestKeepsItsURL(t *testing.T) {
	signed := &url.URL{Scheme: "https", Host: "a.example", RawQuery: "signature=secret"}
	ofRegistry := func(details ...errcode.Error) error {
		return &errcode.ErrorResponse{Method: http.MethodGet, URL: signed, StatusCode: http.StatusForbidden, Errors: details}
	}
	for want, err := range map[string]error{
		"the server closed the connection without an answer": &url.Error{Op: "Get", URL: signed.String(), Err: io.EOF},
		"unexpected EOF":                                       &url.Error{Op: "Get", URL: signed.String(), Err: io.ErrUnexpectedEOF},
		"the server returned 403 Forbidden":                    ofRegistry(),
		"the server returned 403 Forbidden: denied: no access": ofRegistry(errcode.Error{Code: "DENIED", Message: "no access"}),
		"EOF": io.EOF,
	} {
		if got := withoutURL(err).Error(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestARedirectOnTheSameServerKeepsTheCredentials(t *testing.T) {
	first := httptest.NewRequest(http.MethodGet, "https://a.example/old", nil)
	next := httptest.NewRequest(http.MethodGet, "https://a.example/new", nil)
	next.Header.Set("Authorization", "Bearer a")
	if err := withoutCredentials(next, []*http.Request{first}); err != nil || next.Header.Get("Authorization") == "" {
		t.Errorf("got %v, %v", next.Header, err)
	}
}

func TestATokenExcludesAUsername(t *testing.T) {
	for username, want := range map[string]string{"": "", "me": "both username and token"} {
		_, err := Registry{Username: username, Token: "a"}.client()
		wantOutcome(t, err, want)
	}
}

func TestWhichStatusMeansThatAFileIsMissing(t *testing.T) {
	for status, want := range map[statusError]bool{http.StatusNotFound: true, http.StatusGone: true, http.StatusForbidden: false} {
		if errors.Is(status, fs.ErrNotExist) != want || errors.Is(status, fs.ErrPermission) {
			t.Errorf("%d is misread", int(status))
		}
	}
}
