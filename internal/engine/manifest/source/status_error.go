package source

import (
	"fmt"
	"io/fs"
	"net/http"
	"strings"
)

// statusError is the error for a response without success. If the server does not have the content,
// it is [fs.ErrNotExist].
type statusError int

// Error describes the response.
func (e statusError) Error() string {
	return fmt.Sprintf("the server returned %d %s", int(e), http.StatusText(int(e)))
}

// Is implements the interface of [errors.Is].
func (e statusError) Is(target error) bool {
	return target == fs.ErrNotExist && (e == http.StatusNotFound || e == http.StatusGone)
}

// How to configure a login. GitHub and GitLab accept no bearer token for git.
const (
	loginAdvice    = "Set username and password, or token, in a registry block of the provider"
	gitLoginAdvice = "Set username and password in a registry block of the provider. " +
		`For git, put an access token into password instead of token, usually with username = "git"`
)

// explainFailure returns the error for a response without success. If the server asks for a login, the error says
// what the request had. advice says how to configure a login.
func (r Registry) explainFailure(resp *http.Response, advice string) error {
	status := statusError(resp.StatusCode)
	sent := resp.Request.Header.Get("Authorization")

	switch {
	case loginRefusalIn(resp, nil) == 0:
		// The status is neither 401 nor 403, so the login is not the problem.
		return status
	case sent != "":
		return status.refused(strings.HasPrefix(sent, "Bearer "))
	case r.hasLogin():
		// The registry block has a login, but the request did not. So a redirect or an index has led to another
		// host.
		return fmt.Errorf("%w. The request went to another server, %s, which did not get the credentials. "+
			"If the index of a chart repository refers to that server, set pass_credentials = true",
			status, resp.Request.URL.Host)
	}
	return fmt.Errorf("%w. %s. %s", status, r.whyNoLogin(), advice)
}

// refused returns the error for credentials that the server does not accept.
func (e statusError) refused(bearer bool) error {
	if bearer {
		return fmt.Errorf("%w. It refused the bearer token. Many servers accept a token only as a password, as GitHub and GitLab do for git. "+
			"If the token is valid, put it into password instead of token, and set username", e)
	}
	return fmt.Errorf("%w. It refused the credentials. Check that they are valid, and have access to this URL", e)
}

// whyNoLogin says why the provider has no login for a request.
func (r Registry) whyNoLogin() string {
	switch {
	case r.URL == "":
		return "No registry block matches: its url must be this URL, or a prefix that ends at a slash"
	case len(r.Headers) > 0:
		return "It did not accept the headers of the matching registry block"
	}
	return "The matching registry block has no credentials"
}
